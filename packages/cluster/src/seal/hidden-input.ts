/** Reads secret lines. In a terminal, shows a dot for each character. From a pipe, reads each line that is not empty. */
import { on } from 'node:events';
import { createInterface, emitKeypressEvents, type Key } from 'node:readline';
import { PassThrough } from 'node:stream';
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
  const keys = readKeys(terminal.setEncoding('utf8'));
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
async function* readKeys(terminal: ReadStream): AsyncGenerator<Key> {
  const input = new PassThrough();
  emitKeypressEvents(input);
  terminal.on('data', (text) => input.write(String(text).replaceAll(/[\r\n]\s*/g, '\n'))).on('end', () => input.end());
  for await (const [, key] of on(input, 'keypress', { close: ['end'] })) yield key;
}

/** Shows a dot for each character, and ignores other keys, such as arrows. Returns `undefined` for Ctrl-C and Ctrl-D. */
async function readLine(keys: AsyncIterator<Key>): Promise<string | undefined> {
  let text = '';
  for (;;) {
    const { value, done } = await keys.next();
    const { name, ctrl, sequence = '' }: Key = value ?? {};
    if (done || (ctrl && (name === 'c' || name === 'd'))) return undefined;
    if (name === 'enter') return text;
    if (name === 'backspace' && text !== '') {
      process.stdout.write('\b \b');
      text = text.slice(0, -1);
    } else if (/^\P{Cc}$/u.test(sequence)) {
      process.stdout.write('•');
      text += sequence;
    }
  }
}
