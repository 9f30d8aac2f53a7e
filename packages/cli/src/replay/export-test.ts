/** Writes one call of a failing run as a vitest test. */
import { writeFileSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { inspect } from 'node:util';
import { t } from '@weekend/messages/t';
import { stageExportName } from '@weekend/protocol';
import { type DebugRequest, exampleOfFailure } from '@weekend/runner/debug/debug-submission';
import type { Argument, Example } from '@weekend/runner/debug/find-example';
import { UserError } from '@weekend/system/errors';
import { displayPath, root } from '@weekend/system/paths';
import { wrapText } from '@weekend/system/terminal/text';
import type { Failure } from '@weekend/workshop/grade';

/** Writes the test to a new file. Never overwrites a file. */
export async function exportTest(request: DebugRequest, failure: Failure, file: string): Promise<void> {
  const example = await exampleOfFailure(request);
  if (!example) throw new UserError(t('test-no-example', { file }));
  const comments = [failure.message, t('test-comment')].flatMap((text) => wrapText(text, '', 110));
  const stage = stageExportName(request.stage.name);
  const uses = (kind: Argument['kind']): boolean => example.args.some((arg) => arg.kind === kind);
  const isInStageFolder = /^(exercises|solutions)\/.+\//.test(displayPath(resolve(file)));
  const protocol = isInStageFolder
    ? '@weekend/protocol'
    : importPath(file, join(root, 'packages/protocol/src/index.ts'));
  const lines = [
    ...comments.map((line) => `// ${line}`),
    ...(uses('world') ? [`import { Turn } from ${literal(protocol)};`] : []),
    `import { expect, test${uses('callback') ? ', vi' : ''} } from 'vitest';`,
    `import { ${stage} } from ${literal(importPath(file, request.file))};`,
    '',
    `type Arguments = Parameters<Required<typeof ${stage}>['${example.name}']>;`,
    '',
    `test(${literal(`${example.name}: ${request.milestone}`)}, () => {`,
    testBody(stage, example)
      .join('\n')
      .replaceAll(/^(?=.)/gm, '  '),
    '});',
  ];
  try {
    writeFileSync(file, `${lines.join('\n')}\n`, { flag: 'wx' });
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    throw new UserError(code === 'EEXIST' ? t('test-exists', { file }) : t('test-not-written', { file, why: message }));
  }
}

function testBody(stage: string, { name, args, parameters, expectations }: Example): string[] {
  const declarations = args.map((arg, i) => {
    if (arg.kind === 'world') return `const world = new Turn(${arg.now}, () => 0); // ${t('test-world')}`;
    if (arg.kind === 'callback') return `const ${parameters[i]} = vi.fn().mockReturnValue(${literal(arg.returns)});`;
    return `const ${parameters[i]}: Arguments[${i}] = ${literal(arg.value)};`;
  });
  const call = `${stage}.${name}(${parameters.join(', ')})`;
  if (expectations.length === 0) return [...declarations, '', `expect(() => ${call}).not.toThrow();`];
  const usesResult = expectations.some(({ expression }) => expression.startsWith('returned'));
  const checks = expectations.map(({ expression, value }) => `expect(${expression}).toEqual(${literal(value)});`);
  return [...declarations, '', `${usesResult ? 'const returned = ' : ''}${call};`, '', ...checks];
}

const literal = (value: unknown): string =>
  inspect(value, { depth: null, maxArrayLength: null, maxStringLength: null, breakLength: 110, compact: 5 });

function importPath(importer: string, file: string): string {
  const path = relative(dirname(resolve(importer)), file).replaceAll(sep, '/');
  return path.startsWith('../') ? path : `./${path}`;
}
