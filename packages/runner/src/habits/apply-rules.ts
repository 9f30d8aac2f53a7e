/** Searches a file for the code that `rules.ts` describes. */
import type { AnyNode } from 'acorn';
import { rejected } from './conditions.ts';
import { evaluateOnce } from './evaluate-once.ts';
import type { ParsedFile } from './parsed-file.ts';
import { fillTemplate, hasKinds, matchPattern, parsePattern } from './pattern.ts';
import { findCommentDivisions } from './rewrite-line.ts';
import { type Advice, type Condition, type Habit, inOneLine, type Rule } from './rule.ts';
import { rules } from './rules.ts';

/** Returns the habits, each before those that it contains. For the same code, the earlier rule comes first. */
export function applyRules(file: ParsedFile): Habit[] {
  const words = new Set(file.source.match(/\w+/g));
  const nodesByType = Map.groupBy(file.nodes, ({ type }) => type);
  // Most patterns have a word that the file does not contain, so they need no parsing.
  const isPossible = (spelling: string): boolean =>
    (spelling.match(/(?<![\w$])(?!const)\w+/g) ?? []).every((word) => words.has(word));
  const search = (spelling: string, template: string, when: Condition | undefined): Advice[] => {
    const pattern = parsePattern(spelling);
    return findAll(/^\$\w+$/.test(spelling) ? file.nodes : (nodesByType.get(pattern.type) ?? []), (node) => {
      const captures = matchPattern(pattern, node, file);
      if (!captures || when?.(node, file, captures) === false || !hasKinds(captures, file)) return undefined;
      const end = captures.$body ? file.source.lastIndexOf(')', captures.$body.start) + 1 : node.end;
      const code = fillTemplate(template, captures, file);
      // Without braces, a new `if` would take over the student's `else`.
      const takesElse = template.startsWith('if ') && /^\s*else\b/.test(file.source.slice(end));
      return { start: node.start, end, instead: takesElse ? `{ ${code} }` : code };
    });
  };
  const adviceOf = (rule: Rule): Advice[] =>
    'find' in rule
      ? findAll(file.nodes, (node) => rule.find(node, file))
      : Object.entries(rule.rewrite).flatMap(([spellings, template]) =>
          listSpellings(spellings)
            .filter(isPossible)
            .flatMap((spelling) => search(spelling, template, rule.when ?? (rule.fixesError && rejected))),
        );
  const habits = rules.flatMap((rule) =>
    adviceOf(rule)
      .flatMap((advice) => evaluateOnce(advice, file) ?? [])
      .map(
        (advice): Habit => ({
          ...advice,
          id: rule.id,
          fixesError: rule.fixesError,
          instead: inOneLine(advice.instead),
        }),
      ),
  );
  return [...findCommentDivisions(file.source), ...habits].sort((a, b) => a.start - b.start || b.end - a.end);
}

/** Returns `a.x` and `a.y` for `a.x|y`. */
function listSpellings(pattern: string): string[] {
  const [choice] = /\w+(\|\w+)+/.exec(pattern) ?? [];
  return choice ? choice.split('|').flatMap((name) => listSpellings(pattern.replace(choice, name))) : [pattern];
}

const findAll = (nodes: readonly AnyNode[], find: (node: AnyNode) => Advice | undefined): Advice[] =>
  nodes.map(find).filter((advice) => advice !== undefined);
