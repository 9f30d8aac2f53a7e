/** Identifies one version of a stage's files. */

export interface StageFiles {
  /** The main file, and its hash. */
  text: string;
  hash: string;
  helpersHash: string;
  /** The hash of all files together. */
  stageHash: string;
}

/** `helpers`: the names and texts of the other files, sorted by name. */
export function identifyFiles(text: string, helpers: readonly string[][], hash: (text: string) => string): StageFiles {
  const helpersHash = hash(helpers.flat().join('\0'));
  return { text, hash: hash(text), helpersHash, stageHash: hash(`${text}\0${helpersHash}`) };
}
