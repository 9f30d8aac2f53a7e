/** Finds the lines that probably make a handler's result depend on something outside `state`, its arguments and `world`. */
import { withoutComments } from '@weekend/workshop/code/tokens';

const impureCall = /\b(?:new Date|Date\.now|Date\(|Temporal\.Now|Math\.random|performance\.now)\b/;

/** Matches a variable of the file, outside the handlers. */
const fileVariable = /^(?:export )?(let|var|const) (\w+)\b[^=]*=\s*(.*)/;

/** Returns entries such as ``election.ts:12 (`Math.random`)``, at most three. `name`: the name of the file. */
export function findImpureLines(source: string, name: string): string[] {
  const lines = withoutComments(source).split('\n');
  const found = lines.flatMap((line, i) => {
    const what = impureCall.exec(line)?.[0].replace('(', '') ?? changedVariable(line, source);
    return what === undefined ? [] : [`${name}:${i + 1} (\`${what}\`)`];
  });
  return found.slice(0, 3);
}

/**
 * Returns the name of the variable that this line declares outside the handlers, if its value can change. A `const`
 * counts only if the file changes the content of its object.
 */
function changedVariable(line: string, source: string): string | undefined {
  const [, kind, variable, value = ''] = fileVariable.exec(line) ?? [];
  if (variable === undefined || kind !== 'const') return variable;
  const isContainer = /^(?:\[|\{|new (?:Map|Set|Array)\b)/.test(value);
  const change = new RegExp(
    `\\b${variable}(?:\\.(?:push|pop|shift|unshift|splice|set|add|delete|clear)\\(|(?:\\.\\w+|\\[[^\\]]+\\]) *(?:[-+*?|&]*=[^=]|\\+\\+|--))`,
  );
  return isContainer && change.test(source) ? variable : undefined;
}
