/**
 * Finds similar submissions of a stage. The similarity is the share of common fingerprints (Jaccard index). A fingerprint is a
 * sequence of consecutive nodes of the syntax tree, in any file of the stage. Comments, layout, types, imports, unwritten
 * functions and the names that a student chose do not count.
 */
import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { parseSource } from '@weekend/workshop/parse-source';
import { referenceFile, type Stage } from '@weekend/workshop/stages';
import { isUnwrittenMethod } from '@weekend/workshop/untouched-stub';
import { workspacePaths } from '@weekend/workshop/workspace/workspace-paths';
import type { AnyNode } from 'acorn';
import { readFilesBelow } from '../swarm/swarm-job.ts';
import type { ClassReport, SimilarPair, Source } from './document.ts';

const sequenceLength = 8;

/** Most pairs of independent solutions are less similar than this. */
const minReportedSimilarity = 0.6;
const maxPairsPerStage = 50;

/** Students with equal code. */
interface Group {
  students: readonly string[];
  prints: ReadonlySet<string>;
}

/** Compares the submissions with each other and with the reference solutions. */
export function findSimilarCode(sources: readonly Source[]): Pick<ClassReport, 'similar' | 'likeReference'> {
  const stages = [...Map.groupBy(sources, ({ stage }) => stage)].map(([stage, own]) => compareStage(stage, own));
  return {
    similar: stages.flatMap(({ similar }) => similar),
    likeReference: stages.flatMap(({ likeReference }) => likeReference).sort((a, b) => b.similarity - a.similarity),
  };
}

function compareStage(stage: Stage, sources: readonly Source[]): Pick<ClassReport, 'similar' | 'likeReference'> {
  const referenceText = readFileSync(referenceFile(stage), 'utf8');
  const knownNames = new Set(referenceText.split(/\W+/));
  // The skeleton of a stub is in every file.
  const given = new Set(fingerprints(workspacePaths.originalStub(stage), knownNames));
  const ownPrints = (text: string): string[] => fingerprints(text, knownNames).filter((print) => !given.has(print));
  const all = [...new Map(sources.map(({ student, file }) => [student, file]))].flatMap(([student, file]) => {
    const prints = readFilesBelow(dirname(file)).flatMap(({ text }) => ownPrints(text));
    return prints.length > 0 ? [{ student, prints: new Set(prints.sort()) }] : [];
  });
  const groups = [...Map.groupBy(all, ({ prints }) => [...prints].join()).values()].map(
    (equal): Group => ({ students: equal.map(({ student }) => student), prints: equal[0]?.prints ?? new Set() }),
  );
  const compare = (a: Group, b: Group): SimilarPair => {
    let shared = 0;
    for (const print of a.prints) if (b.prints.has(print)) shared++;
    const lists = a === b ? [a.students] : [a.students, b.students];
    const similarity = shared / (a.prints.size + b.prints.size - shared);
    return {
      stage: stage.name,
      students: lists.flat(),
      groups: lists,
      similarity,
      sizes: [a.prints.size, b.prints.size],
    };
  };
  const isSimilar = ({ similarity }: SimilarPair): boolean => similarity >= minReportedSimilarity;
  const pairs = groups.flatMap((a, i) =>
    groups
      .slice(i + 1)
      .map((b) => compare(a, b))
      .filter(isSimilar),
  );
  const reference = { students: [], prints: new Set(ownPrints(referenceText)) };
  return {
    similar: [
      ...groups.filter(({ students }) => students.length > 1).map((group) => compare(group, group)),
      ...pairs.sort(byEvidence).slice(0, maxPairsPerStage),
    ].sort(byEvidence),
    likeReference: groups
      .map((group) => compare(group, reference))
      .filter(isSimilar)
      .flatMap(({ students, groups: _, ...match }) => students.map((student) => ({ ...match, student }))),
  };
}

/** Sorts long, almost equal code first, because short files are often similar by chance. */
const byEvidence = (a: SimilarPair, b: SimilarPair): number =>
  b.similarity ** 4 * Math.min(...b.sizes) - a.similarity ** 4 * Math.min(...a.sizes);

/** Returns no fingerprints for a file with a syntax error. `knownNames`: the names of properties that keep their meaning. */
function fingerprints(text: string, knownNames: ReadonlySet<string>): string[] {
  const labels: string[] = [];
  const pending: AnyNode[] = parseSource(text)?.body.toReversed() ?? [];
  for (let node = pending.pop(); node; node = pending.pop()) {
    if (/^Import|^ExportSpecifier/.test(node.type) || isUnwrittenMethod(node)) continue;
    if (!/^(Block|Expression|Empty)Statement$|^Export/.test(node.type)) labels.push(labelOf(node, knownNames));
    const children = Object.values(node).flatMap((value) => [value].flat().filter((each) => each?.type));
    for (const child of children.sort((a, b) => b.start - a.start)) pending.push(child);
  }
  return labels.slice(sequenceLength - 1).map((_, i) => labels.slice(i, i + sequenceLength).join(' '));
}

function labelOf(node: AnyNode, knownNames: ReadonlySet<string>): string {
  const property = node.type === 'MemberExpression' && !node.computed ? node.property : undefined;
  if (property?.type === 'Identifier' && knownNames.has(property.name)) return `.${property.name}`;
  if ('operator' in node) return node.operator;
  return node.type.includes('Function') ? 'Function' : node.type;
}
