/** Replaces the text of a terminal. Lines that do not fit go to its scrollback. The last text remains after the program has ended. */

export interface Screen {
  draw(lines: (rows: number, columns: number) => readonly string[]): void;
  close(): void;
}

export function openScreen(out: NodeJS.WriteStream = process.stdout): Screen {
  let render: Parameters<Screen['draw']>[0] | undefined;
  let shown: string | undefined;
  const redraw = (): void => {
    // Some terminals report 0 rows.
    const text = render?.(out.rows || 24, out.columns || 80).join('\n');
    if (text !== shown) out.write(`${clearAll}${text}`);
    shown = text;
  };
  out.write(hideCursor);
  out.on('resize', redraw);
  // Always shows the cursor again, however the program ends.
  const giveBack = (): void => void out.write(showCursor);
  process.on('exit', giveBack);
  return {
    draw(lines) {
      render = lines;
      redraw();
    },
    close() {
      out.off('resize', redraw);
      process.off('exit', giveBack);
      out.write(`${showCursor}\n`);
    },
  };
}

/** Also clears the scrollback. Otherwise, a student who has scrolled up would still see the failure of an earlier save. */
const clearAll = '\u001b[H\u001b[2J\u001b[3J';
const hideCursor = '\u001b[?25l';
const showCursor = '\u001b[?25h';
