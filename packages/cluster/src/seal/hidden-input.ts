/** Reads secret lines. In a terminal, shows a dot for each character. From a pipe, reads each line that is not empty. */
import { on } from 'node:events';
import { createInterface } from 'node:readline';
import type { ReadStream } from 'node:tty';

export interface HiddenInput {
  /**
   * Shows a question and returns the line that the user enters. Returns `undefined` after the last line, or if the user
   * pressed Ctrl-C or Ctrl-D.
   */
  readSecret(question: string): Promise<string | undefined>;
  close(): void;
}

export const hiddenInput = (): HiddenInput => (process.stdin.isTTY ? terminalInput(process.stdin) : pipedInput());

function pipedInput(): HiddenInput {
  const reader = createInterface({ input: process.stdin });
  const lines = reader[Symbol.asyncIterator]();
  return {
    async readSecret() {
      for (;;) {
        const { value, done } = await lines.next();
        if (done || value.trim()) return value;
      }
    },
    close: () => reader.close(),
  };
}

/** Stays in raw mode between two questions, so that the terminal does not show the rest of a pasted text. */
function terminalInput(terminal: ReadStream): HiddenInput {
  const keys = readKeys(terminal);
  return {
    async readSecret(question) {
      terminal.setRawMode(true);
      process.stdout.write(question);
      const line = await readLine(keys);
      process.stdout.write('\n');
      return line;
    },
    close: () => terminal.setRawMode(false).pause(),
  };
}

/** Returns each typed or pasted key. In a pasted text, CRLF and empty lines count as one Enter. */
async function* readKeys(terminal: ReadStream): AsyncGenerator<string> {
  for await (const [text] of on(terminal.setEncoding('utf8').resume(), 'data', { close: ['end'] }))
    yield* text.replaceAll(/[\r\n]\s*/g, '\n');
}

async function readLine(keys: AsyncIterator<string>): Promise<string | undefined> {
  let text = '';
  for (;;) {
    const { value: key, done } = await keys.next();
    if (done || endKeys.includes(key)) return undefined;
    if (key === '\n') return text;
    text = applyKey(text, key);
  }
}

/** Ctrl-C and Ctrl-D. */
const endKeys: readonly string[] = ['\x03', '\x04'];

const backspaces: readonly string[] = ['\x7f', '\b'];

/**
 * Returns the text after this key press, and adds or removes a dot. Ignores other control characters, such as those of arrow
 * keys.
 */
function applyKey(text: string, key: string): string {
  if (backspaces.includes(key)) {
    if (text !== '') process.stdout.write('\b \b');
    return text.slice(0, -1);
  }
  if (key < ' ') return text;
  process.stdout.write('•');
  return text + key;
}
