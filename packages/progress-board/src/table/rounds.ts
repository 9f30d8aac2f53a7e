/** Stores the round of each table, so that the clusters continue after a restart of the board. */
import { randomBytes } from 'node:crypto';
import { isRecord, parseJson } from '@weekend/protocol/json';
import { readTextIfExists, writeFileAtomic } from '@weekend/system/files/atomic-file';

export interface SavedRound {
  table: number;
  id: string;
  clusterKey: string;
  /** The student of each node. Null if the student was removed, or is in a later round of another table. */
  publicKeys: readonly (string | null)[];
}

export class Rounds {
  readonly #file: string;
  #all: readonly SavedRound[];

  /** A damaged file counts as empty, because the mentor can start each table again. */
  constructor(file: string) {
    const saved = parseJson(readTextIfExists(file) ?? '');
    const rounds = isRecord(saved) && saved.version === 1 && Array.isArray(saved.rounds) ? saved.rounds : [];
    this.#file = file;
    this.#all = rounds.filter((round) => Array.isArray(round?.publicKeys));
  }

  of(table: number): SavedRound | undefined {
    return this.#all.find((round) => round.table === table);
  }

  /** Replaces the table's round by a new one. Throws, and changes nothing, if the file cannot be written. */
  start(table: number, publicKeys: readonly string[]): void {
    const round = {
      table,
      id: randomBytes(6).toString('hex'),
      clusterKey: randomBytes(32).toString('hex'),
      publicKeys,
    };
    this.#save([...this.#without(publicKeys).filter((each) => each.table !== table), round]);
  }

  unseat(publicKey: string): void {
    if (this.#all.some(({ publicKeys }) => publicKeys.includes(publicKey))) this.#save(this.#without([publicKey]));
  }

  #without(leaving: readonly (string | null)[]): SavedRound[] {
    return this.#all.map((round) => ({
      ...round,
      publicKeys: round.publicKeys.map((key) => (leaving.includes(key) ? null : key)),
    }));
  }

  #save(rounds: readonly SavedRound[]): void {
    writeFileAtomic(this.#file, `${JSON.stringify({ version: 1, rounds }, null, 2)}\n`);
    this.#all = rounds;
  }
}
