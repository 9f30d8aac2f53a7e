/** Channels for instrumented code. Before each message, the sandbox sends the lines that ran since the previous one. */
import { lineRecorderName } from '@weekend/protocol/execution';
import { JsonChannel } from './json-channel.ts';

/** The file beside an instrumented submission that contains the original lines of each file. */
export const sourcesFile = 'sources.json';

type Recorder = (...lines: number[]) => void;

export class LineSender extends JsonChannel {
  readonly #lines = new Map<string, Set<number>>();

  /** Lets instrumented files record their lines. Call this before they load. */
  install(): void {
    Reflect.set(
      globalThis,
      lineRecorderName,
      (file: string): Recorder =>
        (...lines) => {
          for (const line of lines) this.#lines.set(file, (this.#lines.get(file) ?? new Set()).add(line));
        },
    );
  }

  override send(document: unknown): void {
    for (const [file, lines] of this.#lines) super.send(['lines', file, [...lines]]);
    this.#lines.clear();
    super.send(document);
  }
}

/** Passes the lines to the judge's recording, which must have started. */
export class LineReceiver extends JsonChannel {
  readonly #recorders: ReadonlyMap<unknown, Recorder>;

  constructor(from: number, to: number, files: readonly string[]) {
    super(from, to);
    this.#recorders = new Map(files.map((file) => [file, Reflect.get(globalThis, lineRecorderName)(file)]));
  }

  override receive(): unknown {
    for (;;) {
      const document = super.receive();
      if (!Array.isArray(document) || document[0] !== 'lines' || !Array.isArray(document[2])) return document;
      for (const line of document[2]) if (Number.isInteger(line)) this.#recorders.get(document[1])?.(line);
    }
  }
}
