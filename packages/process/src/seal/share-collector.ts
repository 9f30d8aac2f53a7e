/** Collects the shares of a sealed node, in memory only, and combines them with the student's code. */
import type { Share } from '@weekend/secret-sharing';
import { combineShares, loadStudentFunctions } from '@weekend/secret-sharing/student-functions';
import type { NodeSeal } from './parse-seal.ts';
import { isKey, keyLength, numberOfShare } from './seal.ts';

/** The result of adding a share, as data: the command turns it into text. */
export type ShareResult =
  | { kind: 'accepted'; given: number; threshold: number }
  | { kind: 'open' }
  | { kind: 'wrong-length'; characters: number; expected: number }
  | { kind: 'unknown-share'; cluster: string }
  | { kind: 'already-given'; share: number }
  /** All shares are correct, but `combine` returned another key or threw an error. All shares must be entered again. */
  | { kind: 'wrong-key' };

/** The length of a share in base64: 32 bytes of the key and the x. */
const shareCharacters = 4 * Math.ceil((keyLength + 1) / 3);

export class ShareCollector {
  readonly #seal: NodeSeal;
  readonly #given = new Map<number, Share>();
  #attempts = 0;
  /** The cluster key. Undefined until enough shares were added. */
  clusterKey: string | undefined;

  constructor(seal: NodeSeal) {
    this.#seal = seal;
  }

  get given(): number {
    return this.#given.size;
  }

  /** Adds a share, given in base64. */
  async add(text: string): Promise<ShareResult> {
    if (this.clusterKey !== undefined) return { kind: 'open' };
    if (text.length !== shareCharacters)
      return { kind: 'wrong-length', characters: text.length, expected: shareCharacters };
    const share = [...Buffer.from(text, 'base64')];
    const number = numberOfShare(this.#seal, share);
    if (number === undefined) return { kind: 'unknown-share', cluster: this.#seal.cluster };
    if (this.#given.has(number)) return { kind: 'already-given', share: number };
    this.#given.set(number, share);
    const { threshold } = this.#seal;
    if (this.given < threshold) return { kind: 'accepted', given: this.given, threshold };
    return this.#open();
  }

  async #open(): Promise<ShareResult> {
    const shares = [...this.#given.values()];
    this.#given.clear();
    const key = await this.#combine(shares);
    if (!key || !isKey(this.#seal, key)) return { kind: 'wrong-key' };
    this.clusterKey = Buffer.from(key).toString('hex');
    return { kind: 'open' };
  }

  async #combine(shares: readonly Share[]): Promise<readonly number[] | undefined> {
    try {
      // Loads the file again, because the student may have corrected it since the last attempt.
      return combineShares(await loadStudentFunctions(this.#seal.file, this.#attempts++), shares);
    } catch {
      // Drops the error, because it could contain a part of the key.
      return undefined;
    }
  }
}
