/**
 * Creates a stub from a reference solution: its export, signatures and comments without the function bodies. In the
 * reference, each body begins with a comment such as `// stub: start an election`. This is the instruction for the student,
 * which the stub and the grade show. Leaves out everything outside the exported object, and all paragraphs of the header
 * after the second.
 */
import {
  type ExportNamedDeclaration,
  type Function as FunctionNode,
  type ImportDeclaration,
  type ObjectExpression,
  type ParamPattern,
  type Program,
  parseSync,
} from 'oxc-parser';

/** Returns the text of the stub, not yet formatted. `file` is used in error messages. `further` names the functions that the main path skips. */
export function deriveStub(reference: string, file: string, further: readonly string[] = []): string {
  const { program, comments, errors } = parseSync(file, reference);
  const [error] = errors;
  if (error) throw new Error(`Cannot derive a stub: ${file} does not parse: ${error.message}`);
  const header = comments[0];
  if (header?.type !== 'Block') throw new Error(`Cannot derive a stub: ${file} does not begin with its header`);

  const { whole, object } = exported(program, file);
  let stub = '';
  let from = whole.start;
  for (const { name, head, body, text } of methodsOf(object, reference, file)) {
    const label = further.includes(name) ? 'Going further: you can skip this function.' : 'Main path.';
    stub +=
      reference.slice(from, head) + (further.length > 0 ? text.replace('notWritten(', `// ${label}\n    $&`) : text);
    from = body;
  }
  stub += reference.slice(from, whole.end);
  return [headerOf(header.value), importsOf(program, stub), '', stub, ''].join('\n');
}

/** Returns the reference solution with the named functions as they are in the stub. */
export function replaceWithStubs(reference: string, file: string, names: readonly string[]): string {
  const { object } = exported(parseSync(file, reference).program, file);
  const replaced = methodsOf(object, reference, file)
    .filter(({ name }) => names.includes(name))
    .reduceRight((code, { head, body, text }) => code.slice(0, head) + text + code.slice(body), reference);
  return `import { notWritten } from '${contract}';\n${replaced}`;
}

/** Returns the object that a reference solution exports. */
function exported({ body }: Program, file: string): { whole: ExportNamedDeclaration; object: ObjectExpression } {
  for (const whole of body) {
    if (whole.type !== 'ExportNamedDeclaration' || whole.declaration?.type !== 'VariableDeclaration') continue;
    const init = whole.declaration.declarations[0]?.init;
    if (init?.type === 'ObjectExpression') return { whole, object: init };
  }
  throw new Error(`Cannot derive a stub: ${file} exports no object. Expected "export const stage: Stage = { … }"`);
}

interface Method {
  name: string;
  /** Where the function starts and ends in the reference. */
  head: number;
  body: number;
  /** The text that replaces the function in the stub. */
  text: string;
}

function methodsOf({ properties }: ObjectExpression, reference: string, file: string): Method[] {
  return properties.map((property) => {
    if (property.type !== 'Property' || property.key.type !== 'Identifier')
      throw new Error(`Cannot derive a stub: the exported object of ${file} contains a property without a plain name`);
    const { name } = property.key;
    const { value } = property;
    if (!property.method || value.type !== 'FunctionExpression' || value.body === null)
      throw new Error(`Cannot derive a stub: ${name} in ${file} is not a method. Expected "${name}(…) { … }"`);
    const what = /^\{\s*\/\/ stub: (.+)/.exec(reference.slice(value.body.start, value.body.end))?.[1];
    if (what === undefined)
      throw new Error(
        `Cannot derive a stub: ${name} in ${file} does not begin with a comment such as "// stub: start an election"`,
      );
    const text = `${name}${signature(value, reference)} {\n    notWritten('${name} – ${what}');\n  }`;
    return { name, head: property.start, body: property.end, text };
  });
}

/**
 * Returns the parameters and return type, without `async`. An unwritten `async` function would return a rejected promise instead of
 * throwing.
 */
function signature({ typeParameters, params, returnType }: FunctionNode, reference: string): string {
  const types = typeParameters ? reference.slice(typeParameters.start, typeParameters.end) : '';
  const answer = returnType ? reference.slice(returnType.start, returnType.end) : '';
  return `${types}(${params.map((param) => unused(param, reference)).join(', ')})${answer}`;
}

function unused(param: ParamPattern, reference: string): string {
  const text = reference.slice(param.start, param.end);
  return text.startsWith('_') ? text : `_${text}`;
}

const task = 'The task is in README.md beside this file.';
const replace = 'Replace each `notWritten(…)` with your code; helper functions of your own are welcome below.';

/**
 * Returns the header of the stub: the first two paragraphs of the reference solution's header, and the instructions for students.
 */
function headerOf(comment: string): string {
  const [title = '', about = ''] = comment
    .split('\n')
    .map((line) => line.replace(/^\s*\*? ?/, '').trimEnd())
    .join('\n')
    .replace(/^\*?\n/, '')
    .split(/\n\n+/)
    .map((paragraph) => paragraph.trim().replaceAll('\n', ' '));
  return ['/**', ...lines(`${title} ${task}`), ' *', ...lines(`${about} ${replace}`.trim()), ' */'].join('\n');
}

const width = 120;

function lines(text: string): string[] {
  const found = [' *'];
  for (const word of text.split(' ')) {
    const line = `${found.at(-1)} ${word}`;
    if (line.length > width) found.push(` * ${word}`);
    else found[found.length - 1] = line;
  }
  return found;
}

const contract = '@weekend/protocol';

/** Returns the imports of `notWritten` and of the types that the stub uses. */
function importsOf({ body }: Program, stub: string): string {
  const code = stub.replaceAll(/\/\*[\s\S]*?\*\/|\/\/.*$/gm, '');
  const imports = body.filter((node): node is ImportDeclaration => node.type === 'ImportDeclaration');
  const kept = new Map<string, string[]>([[contract, ['notWritten']]]);
  for (const { source, specifiers } of imports)
    for (const { local } of specifiers)
      if (new RegExp(`\\b${local.name}\\b`).test(code))
        kept.set(source.value, [...(kept.get(source.value) ?? []), `type ${local.name}`]);
  return [...kept]
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .map(([from, names]) => {
      const onlyTypes = names.every((name) => name.startsWith('type '));
      const list = names.map((name) => (onlyTypes ? name.slice('type '.length) : name)).join(', ');
      return `import ${onlyTypes ? 'type ' : ''}{ ${list} } from '${from}';`;
    })
    .join('\n');
}
