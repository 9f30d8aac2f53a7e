/**
 * Finds similar submissions of a stage. The similarity is the share of common fingerprints (Jaccard index), in any file of the
 * stage. Between two students, the code of the stub, the task and the checkpoints does not count. A false listing is worse
 * than a missed copy, so even identical files are listed only if their authors had many choices.
 */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { readTextIfExists } from '@weekend/system/files/atomic-file';
import { root } from '@weekend/system/paths';
import { withoutReasons } from '@weekend/workshop/code/reasons';
import { withoutComments } from '@weekend/workshop/code/tokens';
import { readSolution } from '@weekend/workshop/files/solution';
import { findUnwrittenInSolution } from '@weekend/workshop/main-path';
import { checkpointFiles, referenceFile, type Stage } from '@weekend/workshop/stages';
import { taskFile } from '@weekend/workshop/task';
import { workspacePaths } from '@weekend/workshop/workspace/workspace-paths';
import { mapWithPauses } from '../progress.ts';
import type { ClassReport, SimilarPair, Source } from '../report/document.ts';
import { readFilesBelow } from '../swarm/swarm-job.ts';
import { findLines, fingerprints, sampleFingerprints, sequenceLength } from './fingerprints.ts';

/** A match is listed from this similarity on, if both sides have at least `size` fingerprints. */
interface Threshold {
  similarity: number;
  size: number;
}

/** Most pairs of independent solutions are less similar than this. */
const ownCodeThreshold: Threshold = { similarity: 0.7, size: 50 };
/** A large class has similar pairs by chance. So a pair must be this much more similar than unrelated classmates are to it. */
const minLead = 0.25;
/** The task leads to the code of the checkpoints, so only a long and almost exact copy of one means something. */
const checkpointThreshold: Threshold = { similarity: 0.8, size: 200 };
/** A finished main path with fewer fingerprints, such as that of stage 01, has only a few natural solutions. */
const minLongSize = 150;
/**
 * What a file needs to be listed with another student's file: `size` own fingerprints, or, if both files have identical code,
 * `choices` places or names that differ from the given code. Students often write the same lines for a few steps.
 */
const minOwnCode = {
  long: { size: ownCodeThreshold.size, choices: 4 },
  short: { size: 100, choices: 12 },
  unfinished: { size: 100, choices: Number.POSITIVE_INFINITY },
};

type Prints = ReadonlySet<string>;
type Match = Pick<SimilarPair, 'similarity' | 'sizes'>;

/** Students with equal code. */
interface Group {
  students: readonly string[];
  prints: Prints;
}

interface Pair extends Match {
  a: Group;
  b: Group;
}

export type SimilarCode = Pick<ClassReport, 'similar' | 'likeReference'>;

export const joinSimilarCode = (stages: readonly SimilarCode[]): SimilarCode => ({
  similar: stages.flatMap(({ similar }) => similar),
  likeReference: stages.flatMap(({ likeReference }) => likeReference).sort((a, b) => b.similarity - a.similarity),
});

/** Compares the submissions with each other and with the reference solution. Throws if the signal aborts. */
export async function compareStage(
  stage: Stage,
  sources: readonly Source[],
  signal: AbortSignal,
): Promise<SimilarCode> {
  if (sources.length === 0) return { similar: [], likeReference: [] };
  const { printsOf, taskSize, given, givenWords, checkpoints, reference } = readGivenCode(stage);
  const files = new Map(sources.map(({ student, file }) => [student, file]));
  const all = await mapWithPauses([...files], signal, ([student, file]) => {
    const texts = readFilesBelow(dirname(file)).map(({ text }) => text);
    const written = printsOf(texts);
    const own = without(written, given);
    const code = withoutComments(texts.join('\n'));
    const unwritten = findUnwrittenInSolution(stage, readSolution(file));
    // A file with a syntax error has no fingerprints.
    const isFinished = written.size > 0 && unwritten.every(({ isGoingFurther }) => isGoingFurther);
    const choices = own.size / sequenceLength + without(wordsOf(code), givenWords).size;
    const length = written.size >= minLongSize ? 'long' : 'short';
    const needed = minOwnCode[isFinished ? length : 'unfinished'];
    return { student, text: withoutSpaces(code), written, own, choices, needed };
  });
  const comparable = all.filter(({ own, needed }) => own.size >= needed.size);
  const groups = [...Map.groupBy(comparable, ({ own }) => [...own].sort().join()).values()].map(
    (equal): Group => ({ students: equal.map(({ student }) => student), prints: equal[0]?.own ?? new Set() }),
  );
  const pairs = (await findRarePairs(groups, taskSize, signal)).map(({ a, b, ...match }): SimilarPair => {
    const lists = a === b ? [a.students] : [a.students, b.students];
    return { stage: stage.name, students: lists.flat(), groups: lists, ...match };
  });
  // A group with enough code is listed as a whole.
  const mostlyGiven = all.filter(({ own, choices, needed }) => own.size < needed.size && choices >= needed.choices);
  const identical = [...Map.groupBy(mostlyGiven, ({ text }) => text).values()].flatMap((equal): SimilarPair[] => {
    const [students, size] = [equal.map(({ student }) => student), equal[0]?.own.size ?? 0];
    return students.length > 1
      ? [{ stage: stage.name, students, groups: [students], similarity: 1, sizes: [size, size] }]
      : [];
  });
  return {
    similar: [...identical, ...pairs].sort(byEvidence),
    likeReference: all.flatMap(({ student, written, own }) => {
      const copied = checkpoints.flatMap((prints) => findMatch(written, prints, checkpointThreshold) ?? []);
      const match =
        findMatch(own, reference, ownCodeThreshold) ?? copied.sort((a, b) => b.similarity - a.similarity)[0];
      return match ? [{ stage: stage.name, ...match, student }] : [];
    }),
  };
}

/** Returns the lines of `texts` that count for their similarity with `others`, as one set of line numbers for each text. */
export function findSharedLines(
  stage: Stage,
  texts: readonly string[],
  others: readonly string[],
  pairKind: 'students' | 'with-reference',
): Set<number>[] {
  const { printsOf, given, knownNames } = readGivenCode(stage);
  const prints = pairKind === 'students' ? without(printsOf(others), given) : printsOf(others);
  return texts.map((text) => findLines(text, knownNames, prints));
}

/** Returns the matches that stand out in this class. A group of several students is a pair with itself. */
async function findRarePairs(groups: readonly Group[], taskSize: number, signal: AbortSignal): Promise<Pair[]> {
  const matchesByGroup = await mapWithPauses(groups, signal, (a, i) =>
    groups.slice(a.students.length > 1 ? i : i + 1).flatMap((b): Pair[] => {
      const match = findMatch(a.prints, b.prints, ownCodeThreshold);
      return match ? [{ a, b, ...match }] : [];
    }),
  );
  const matches = matchesByGroup.flat();
  // Only students outside a family show what chance produces. Otherwise, many copies would make their code look common.
  const byChance = new Map<Group, number>();
  await mapWithPauses([...connect(matches).families], signal, ([group, family]) => {
    const unrelated = groups.filter((other) => !family.has(other));
    byChance.set(group, Math.max(0, ...unrelated.map(({ prints }) => similarityOf(group.prints, prints))));
  });
  const rare = matches.filter(({ a, b, similarity, sizes }) => {
    // Students who only connect the samples of a task have few choices, so they match by chance even in a small class.
    const byTask = Math.min(...sizes) < taskSize / 2 ? ownCodeThreshold.similarity : 0;
    return similarity >= Math.max(byTask, byChance.get(a) ?? 0, byChance.get(b) ?? 0) + minLead;
  });
  return [...rare.filter(({ a, b }) => a === b), ...connect(rare.sort(byEvidence)).links];
}

/** A family is all groups that a chain of pairs connects. `links` are the first pairs that do so: 10 of 55 for eleven copies. */
function connect(pairs: readonly Pair[]): { families: Map<Group, ReadonlySet<Group>>; links: Pair[] } {
  const families = new Map<Group, ReadonlySet<Group>>();
  const familyOf = (group: Group) => families.get(group) ?? new Set([group]);
  const links: Pair[] = [];
  for (const pair of pairs) {
    if (familyOf(pair.a).has(pair.b)) continue;
    const joined = new Set([...familyOf(pair.a), ...familyOf(pair.b)]);
    for (const group of joined) families.set(group, joined);
    links.push(pair);
  }
  return { families, links };
}

interface GivenCode {
  knownNames: ReadonlySet<string>;
  /** Returns the fingerprints of files, without those of the stub and the task. */
  printsOf(texts: readonly string[]): Prints;
  /** The number of fingerprints in the stub and the task. */
  taskSize: number;
  /** The code of all checkpoints. */
  given: Prints;
  /** The words of the stub, the task and the checkpoints. */
  givenWords: ReadonlySet<string>;
  checkpoints: readonly Prints[];
  /** The code that only the reference solution has. */
  reference: Prints;
}

const givenCode = new Map<Stage, GivenCode>();

function readGivenCode(stage: Stage): GivenCode {
  const known = givenCode.get(stage);
  if (known) return known;
  const referenceText = withoutReasons(readFileSync(referenceFile(stage), 'utf8'));
  const knownNames = new Set(wordsOf(referenceText));
  const stub = workspacePaths.originalStub(stage);
  const task = readTextIfExists(join(root, taskFile(stage, 'en'))) ?? '';
  const inTask = new Set([...fingerprints(stub, knownNames), ...sampleFingerprints(task, knownNames)]);
  const printsOf = (texts: readonly string[]): Prints =>
    without(
      texts.flatMap((text) => fingerprints(text, knownNames)),
      inTask,
    );
  const checkpoints = checkpointFiles(stage).map((file) => withoutComments(readFileSync(file, 'utf8')));
  const given = printsOf(checkpoints);
  const code = {
    knownNames,
    printsOf,
    taskSize: inTask.size,
    given,
    givenWords: new Set([stub, task, ...checkpoints].flatMap(wordsOf)),
    checkpoints: checkpoints.map((text) => printsOf([text])),
    reference: without(printsOf([referenceText]), given),
  };
  givenCode.set(stage, code);
  return code;
}

const wordsOf = (text: string): string[] => text.match(/\w+/g) ?? [];

/** Editors change the ends of lines and the indentation. */
const withoutSpaces = (text: string): string => text.replaceAll(/\s/g, '');

const without = (prints: Iterable<string>, others: Prints): Prints =>
  new Set([...prints].filter((print) => !others.has(print)));

function similarityOf(a: Prints, b: Prints): number {
  let shared = 0;
  for (const print of a) if (b.has(print)) shared++;
  return shared / (a.size + b.size - shared);
}

function findMatch(a: Prints, b: Prints, threshold: Threshold): Match | undefined {
  if (Math.min(a.size, b.size) < threshold.size) return undefined;
  const similarity = similarityOf(a, b);
  return similarity >= threshold.similarity ? { similarity, sizes: [a.size, b.size] } : undefined;
}

/** Sorts long, almost equal code first, because short files are often similar by chance. */
const byEvidence = (a: Match, b: Match): number =>
  b.similarity ** 4 * Math.min(...b.sizes) - a.similarity ** 4 * Math.min(...a.sizes);
