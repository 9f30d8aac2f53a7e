/** Adds a counter to each loop, so that endless loops end after the same number of iterations on every machine. */
import { readFileSync } from 'node:fs';
import { stripTypeScriptTypes } from 'node:module';
import { fileURLToPath } from 'node:url';
import { type Node, parse, walk } from './syntax.ts';

export interface Edit {
  start: number;
  end: number;
  text: string;
}

/** Reads a TypeScript file, applies the edit, and returns JavaScript with counters. */
export function compile(url: string, edit?: Edit): string {
  const path = fileURLToPath(url);
  const text = readFileSync(path, 'utf8');
  const edited = edit ? text.slice(0, edit.start) + edit.text + text.slice(edit.end) : text;
  return countTurns(path, stripTypeScriptTypes(edited));
}

/** Returns JavaScript whose loops call the global function `countTurn()`. */
export function countTurns(path: string, text: string): string {
  const inserts: [at: number, text: string][] = [];
  walk(parse(path, text), (node) => {
    if (isLoop(node)) inserts.push([node.body.start, '{ countTurn(); '], [node.body.end, ' }']);
  });
  let counted = text;
  // Inserts the last counter first, so that earlier positions stay correct.
  for (const [at, insert] of inserts.sort(([a], [b]) => b - a))
    counted = counted.slice(0, at) + insert + counted.slice(at);
  return counted;
}

const loops = ['ForStatement', 'ForOfStatement', 'ForInStatement', 'WhileStatement', 'DoWhileStatement'] as const;

const isLoop = (node: Node): node is Extract<Node, { type: (typeof loops)[number] }> =>
  (loops as readonly string[]).includes(node.type);
