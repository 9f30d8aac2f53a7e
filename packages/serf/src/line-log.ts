/** Collects the lines that a child process prints, and waits for one of them. */
import { once } from 'node:events';
import { createInterface, type Interface } from 'node:readline';
import type { Readable } from 'node:stream';

export class LineLog {
  readonly lines: string[] = [];
  readonly #reader: Interface;

  constructor(stream: Readable) {
    this.#reader = createInterface(stream).on('line', (line) => this.lines.push(line));
  }

  has(text: string): boolean {
    return this.count(text) > 0;
  }

  /** Returns the number of lines that contain this text. */
  count(text: string): number {
    return this.lines.filter((line) => line.includes(text)).length;
  }

  /** Resolves when at least `lines` lines contain this text, also if they were printed before. */
  async waitFor(text: string, lines = 1): Promise<void> {
    while (this.count(text) < lines) await once(this.#reader, 'line');
  }
}
