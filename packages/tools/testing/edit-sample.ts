/** The edits of a student who follows a task. Each edit throws if it does not find its place. */

export function replace(text: string, place: string | RegExp, replacement: string): string {
  const result = text.replace(place, replacement);
  if (result === text) throw new Error(`Cannot find ${place} in:\n${text}`);
  return result;
}

/** Replaces the lines that have the comment "Your rule", in order. */
export const fillRules = (sample: string, ...rules: string[]): string =>
  rules.reduce((text, rule) => replace(text, /.*\/\/ Your rule.*/, rule), sample);

const handlerPattern = (name: string): RegExp => new RegExp(`^(  (?:async )?${name}[(<].*\\n)([^]*?)(?=^  \\},)`, 'm');

export const bodyOf = (file: string, handler: string): string => handlerPattern(handler).exec(file)?.[2] ?? '';

export const setBody = (file: string, handler: string, body: string): string =>
  replace(file, handlerPattern(handler), `$1${body.replaceAll(/^/gm, '    ')}\n`);

export const addHandler = (file: string, handler: string): string => replace(file, /^\};/m, `${handler}\n$&`);
