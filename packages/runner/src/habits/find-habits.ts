/** Applies the rules for habits from other languages to a file. Node.js and the browser share this code. */
import { parseText } from '@weekend/protocol/encoded-text';
import { type AnyNode, getLineInfo } from 'acorn';
import { isSyntaxError } from '../grade/check-result.ts';
import { type ExplainedDiagnostic, habitCode } from '../grade/diagnostics.ts';
import { withAssignableList } from './assigned-list.ts';
import { contains, lastName, ParsedFile, type PlacedError, type Range } from './parsed-file.ts';
import { fillTemplate, hasKinds, matchPattern, parsePattern } from './pattern.ts';
import { findCommentDivisions, findForeignSyntax } from './rewrite-line.ts';
import { type Advice, type Condition, explainHabit, type Habit, type Rule } from './rule.ts';
import { rules } from './rules.ts';

/** Replaces the types in a text by spaces. */
type StripTypes = (source: string) => string;

/** The time of some rules grows with the square of a file's length. */
const maxLength = 60_000;
const maxHabits = 50;

/** Returns the habits in `sources`, which has the text of each path, and then the errors that no habit explains. */
export function addHabits<Found extends ExplainedDiagnostic>(
  errors: readonly Found[],
  sources: ReadonlyMap<string, string>,
  strip: StripTypes,
): (Found | (ExplainedDiagnostic & Range))[] {
  const unexplained = new Set(errors);
  const habits = [...sources].flatMap(([path, source]) => {
    const lineStarts = [0, ...[...source.matchAll(/\r\n?|\n/g)].map((each) => each.index + each[0].length)];
    const placed = errors
      .filter((error) => error.path === path && !isSyntaxError(error))
      .map((error) => ({ error, message: error.message, start: (lineStarts[error.line - 1] ?? 0) + error.column - 1 }));
    return findHabits(source, strip, placed).map((habit) => {
      const { start, end, functions } = habit;
      const explained = placed.filter((each) => explains(habit, each.start, each.error)).map(({ error }) => error);
      for (const error of explained) unexplained.delete(error);
      const { line, column } = getLineInfo(source, start);
      // A type error stays a type error, with a better message.
      const diagnostic = {
        path,
        line,
        column: column + 1,
        code: explained[0]?.code ?? habitCode,
        message: '',
        details: [],
      };
      return { ...diagnostic, start, end, functions, explanation: explainHabit(habit, source) };
    });
  });
  const isHabit = ({ explanation }: Found): boolean => parseText(explanation)?.id.startsWith('habit-') === true;
  return [...habits, ...[...unexplained].map((error) => (isHabit(error) ? { ...error, functions: [] } : error))];
}

/** The errors that `for … in` causes are in the body of the loop. */
const explains = ({ id, start, end }: Habit, offset: number, { explanation }: ExplainedDiagnostic): boolean =>
  start <= offset && (offset < end || (id === 'habit-for-in' && parseText(explanation)?.id === 'compile-for-in'));

export function findHabits(
  source: string,
  strip: StripTypes,
  errors: readonly PlacedError[],
): (Habit & { functions: string[] })[] {
  if (source.length > maxLength) return [];
  try {
    const file = new ParsedFile(source, strip(source), errors);
    const found = [...findCommentDivisions(source), ...applyRules(file)];
    return found
      .filter((habit, index) => found.findIndex((other) => contains(other, habit)) === index)
      .sort((a, b) => a.start - b.start)
      .slice(0, maxHabits)
      .map((habit) => ({ ...withAssignableList(habit, file), functions: findCallers(habit, file) }));
  } catch {
    // The file has a syntax error that the compiler tolerates, or it exceeds a limit.
    const lines = new Set(errors.slice(0, 5).map(({ start }) => getLineInfo(source, start).line));
    const habit = [...lines].flatMap((line) => findForeignSyntax(source, line) ?? [])[0];
    return habit ? [{ ...habit, functions: [] }] : [];
  }
}

/** Returns `a.x` and `a.y` for `a.x|y`. */
function listSpellings(pattern: string): string[] {
  const [choice] = /\w+(\|\w+)+/.exec(pattern) ?? [];
  return choice ? choice.split('|').flatMap((name) => listSpellings(pattern.replace(choice, name))) : [pattern];
}

/** Returns the habits, each before those that it contains. For the same code, the earlier rule comes first. */
function applyRules(file: ParsedFile): Habit[] {
  const words = new Set(file.source.match(/\w+/g));
  const nodesByType = Map.groupBy(file.nodes, ({ type }) => type);
  // Most patterns have a word that the file does not contain, so they need no parsing.
  const isPossible = (spelling: string): boolean =>
    (spelling.match(/(?<![\w$])(?!const)\w+/g) ?? []).every((word) => words.has(word));
  const search = (spelling: string, template: string, when: Condition = () => true): Advice[] => {
    const pattern = parsePattern(spelling);
    return findAll(/^\$\w+$/.test(spelling) ? file.nodes : (nodesByType.get(pattern.type) ?? []), (node) => {
      const captures = matchPattern(pattern, node, file);
      if (!captures || !when(node, file, captures) || !hasKinds(captures, file)) return undefined;
      const end = captures.$body ? file.source.lastIndexOf(')', captures.$body.start) + 1 : node.end;
      return { start: node.start, end, instead: fillTemplate(template, captures, file) };
    });
  };
  const adviceOf = (rule: Rule): Advice[] =>
    'find' in rule
      ? findAll(file.nodes, (node) => rule.find(node, file))
      : Object.entries(rule.rewrite).flatMap(([spellings, template]) =>
          listSpellings(spellings)
            .filter(isPossible)
            .flatMap((spelling) => search(spelling, template, rule.when)),
        );
  return rules
    .flatMap((rule) => adviceOf(rule).map((advice) => ({ id: rule.id, ...advice })))
    .sort((a, b) => a.start - b.start || b.end - a.end);
}

const findAll = (nodes: readonly AnyNode[], find: (node: AnyNode) => Advice | undefined): Advice[] =>
  nodes.map(find).filter((advice) => advice !== undefined);

/** Returns the names of the functions that contain the code, or that call it through other functions. */
function findCallers(code: Range, file: ParsedFile): string[] {
  const functions = file.nodes
    .filter((node) => 'params' in node)
    .flatMap((node) => {
      const named = node.type === 'FunctionDeclaration' ? node : (file.parent(node) ?? node);
      const name = lastName('key' in named ? named.key : 'id' in named ? named.id : undefined);
      return name ? [{ name, node, calls: new Set(file.text(node).match(/\b\w+(?=[()])/g)) }] : [];
    });
  const callers = new Set(functions.filter(({ node }) => contains(node, code)).map(({ name }) => name));
  for (const called of callers) for (const { name, calls } of functions) if (calls.has(called)) callers.add(name);
  return [...callers];
}
