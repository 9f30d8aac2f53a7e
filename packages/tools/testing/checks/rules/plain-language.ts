/**
 * Comments and English catalogues name the component that acts, and use the words of the field. The rule limits how often a word
 * occurs, because it can be right in some places: "people who are new to Raft".
 */
import { type Node, parseSync, visitorKeys } from 'oxc-parser';
import { type File, isCode, type Rule } from '../rule.ts';

interface Limit {
  words: RegExp;
  perThousand: number;
  instead: string;
}

const limits: readonly Limit[] = [
  {
    words: /\b(who|whoever|somebody|nobody)\b/gi,
    perThousand: 1,
    instead: 'name the component: the client, a follower',
  },
  { words: /\b(tells?|told)\b/gi, perThousand: 0.5, instead: 'write what it does: sends, prints, returns' },
  { words: /\b(anew|whoever|wanted)\b/gi, perThousand: 0, instead: 'write "again", the component, or "expected"' },
];

/** The folder of an English catalogue: `packages/messages/src/en`. */
const catalogue = /^packages\/(?:messages\/src\/en(?=\/)|grading\/src\/.*texts(?=\/(?:[\w-]+[.])?en[.]ts$))/;

function textsOf(node: Node): string[] {
  if (node.type === 'Literal') return typeof node.value === 'string' ? [node.value] : [];
  if (node.type === 'TemplateElement') return [node.value.raw];
  const children = (visitorKeys[node.type] ?? []).flatMap((key) => node[key as keyof Node] as unknown as Node | Node[]);
  return children.filter(Boolean).flatMap(textsOf);
}

/** Returns the comments of all code, and the texts of each English catalogue. */
function collectTexts(files: readonly File[]): Map<string, string[]> {
  const groups = new Map<string, string[]>([['the comments', []]]);
  for (const { path, text } of files.filter(isCode)) {
    // Reading `program` converts the whole syntax tree, so only the catalogues do that.
    const parsed = parseSync(path, text);
    groups.get('the comments')?.push(...parsed.comments.map(({ value }) => value));
    const folder = catalogue.exec(path)?.[0];
    if (folder) groups.set(folder, [...(groups.get(folder) ?? []), ...textsOf(parsed.program)]);
  }
  return groups;
}

function excess(place: string, text: string, { words, perThousand, instead }: Limit): string[] {
  const total = text.match(/[\w'’]+/g)?.length ?? 0;
  const found = text.match(words) ?? [];
  if (found.length <= Math.max((total * perThousand) / 1000, perThousand > 0 ? 1 : 0)) return [];
  const names = [...new Set(found.map((word) => word.toLowerCase()))].join(', ');
  return [`${place}: ${found.length} of ${total} words are ${names}. Allowed: ${perThousand} in 1,000 — ${instead}`];
}

export const plainLanguage: Rule = {
  name: 'comments and messages name the component that acts',
  check: (files) =>
    [...collectTexts(files)].flatMap(([place, texts]) =>
      limits.flatMap((limit) => excess(place, texts.join('\n'), limit)),
    ),
  broken: [{ path: 'packages/a/src/a.ts', text: '/** Whoever asks is told anew. */\n' }],
};
