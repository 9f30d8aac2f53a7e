/**
 * Finds similar submissions of a stage. The similarity is the share of common fingerprints (Jaccard index). A fingerprint is the
 * hash of eight consecutive tokens, selected by winnowing (Schleimer, Wilkerson and Aiken, 2003). Code of the stub, comments and
 * layout do not count, and all names that a student chose count as the same token.
 */
import { readFileSync } from 'node:fs';
import { workspacePaths } from '@weekend/workshop/workspace/workspace-paths';
import type { ClassReport, ReferenceMatch, SimilarPair, Source } from './document.ts';

const pieceLength = 8;
const windowLength = 4;

/** Most pairs of independent solutions are less similar than this. */
const minReportedSimilarity = 0.6;
const maxPairs = 50;

/** Compares the submissions with each other and with the reference solutions. The most similar come first. */
export function findSimilarCode(sources: readonly Source[]): Pick<ClassReport, 'similar' | 'likeReference'> {
  const matches: ReferenceMatch[] = [];
  const pairs: SimilarPair[] = [];
  for (const stage of new Set(sources.map((source) => source.stage))) {
    const stubText = workspacePaths.originalStub(stage);
    const knownWords = new Set(stubText.match(word) ?? []);
    const commonPieces = new Set(pieces(tokens(stubText, knownWords)));
    const fingerprintSets = sources
      .filter((source) => source.stage === stage)
      .map(({ student, file }) => ({ student, prints: fingerprints(tokens(read(file), knownWords), commonPieces) }));
    const reference = fingerprints(tokens(read(workspacePaths.reference(stage)), knownWords), commonPieces);
    for (const { student, prints } of fingerprintSets)
      matches.push({
        stage: stage.name,
        student,
        similarity: jaccard(prints, reference),
        sizes: [prints.size, reference.size],
      });
    fingerprintSets.forEach((one, i) => {
      for (const other of fingerprintSets.slice(i + 1)) {
        const similarity = jaccard(one.prints, other.prints);
        if (similarity < minReportedSimilarity) continue;
        const students = [one.student, other.student] as const;
        pairs.push({ stage: stage.name, students, similarity, sizes: [one.prints.size, other.prints.size] });
      }
    });
  }
  return {
    similar: pairs.sort((a, b) => b.similarity - a.similarity).slice(0, maxPairs),
    likeReference: matches
      .filter(({ similarity }) => similarity >= minReportedSimilarity)
      .sort((a, b) => b.similarity - a.similarity),
  };
}

function read(file: string): string {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return '';
  }
}

const word = /[\p{L}_$][\p{L}\p{N}_$]*/gu;
const comments = /\/\*[\s\S]*?\*\/|\/\/[^\n]*/g;
const token = /[\p{L}_$][\p{L}\p{N}_$]*|\d[\w.]*|'[^'\n]*'|"[^"\n]*"|`[^`]*`|[^\s]/gu;

/** These words keep their meaning. All other names are replaced by `name`, except those in the stub. */
const keywords = new Set(
  'break case const continue default delete do else export false for from function if import in instanceof let new null of return switch this throw true typeof undefined void while'.split(
    ' ',
  ),
);

function tokens(text: string, knownWords: ReadonlySet<string>): string[] {
  const found = text.replaceAll(comments, ' ').match(token) ?? [];
  return found.map((each) => {
    if (/^[\p{L}_$]/u.test(each)) return keywords.has(each) || knownWords.has(each) ? each : 'name';
    return /^['"`]/.test(each) ? 'text' : each;
  });
}

function pieces(words: readonly string[]): string[] {
  const found: string[] = [];
  for (let i = 0; i + pieceLength <= words.length; i++) found.push(words.slice(i, i + pieceLength).join(' '));
  return found;
}

/**
 * Returns the fingerprints of a submission: the smallest hash in each window of consecutive pieces, which are
 * `pieceLength` tokens long. Ignores pieces that the stub contains.
 */
function fingerprints(words: readonly string[], commonPieces: ReadonlySet<string>): Set<number> {
  const hashes = pieces(words)
    .filter((piece) => !commonPieces.has(piece))
    .map(hashOf);
  const selectedHashes = new Set<number>();
  for (let i = 0; i + windowLength <= hashes.length; i++)
    selectedHashes.add(Math.min(...hashes.slice(i, i + windowLength)));
  return selectedHashes;
}

/** Returns the FNV-1a hash. */
function hashOf(text: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return hash >>> 0;
}

function jaccard(a: ReadonlySet<number>, b: ReadonlySet<number>): number {
  if (a.size === 0 || b.size === 0) return 0;
  let shared = 0;
  for (const hash of a) if (b.has(hash)) shared += 1;
  return shared / (a.size + b.size - shared);
}
