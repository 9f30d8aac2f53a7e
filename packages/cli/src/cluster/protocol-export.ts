/** Asks the compiler whether a file exports a protocol, so that the file need not run. */
import { readFileSync } from 'node:fs';
import { t } from '@weekend/messages/t';
import { compileCopies, findCompiler } from '@weekend/runner/compiler/type-check';
import { isSealed } from '@weekend/sealed/file';
import { CommandRefused } from '@weekend/system/errors';
import { displayPath } from '@weekend/system/paths';

/** TypeScript's error "Type is not assignable". */
const notAssignable = 2322;

/** Throws only if the types exclude a protocol. A type such as `any` or `object` may be one, so the node checks such an export. */
export async function requireProtocolExport(file: string): Promise<void> {
  const compiler = findCompiler();
  if (!compiler || isSealed(readFileSync(file, 'utf8'))) return;
  const probe = `import * as file from ${JSON.stringify(file)};
    type MayBe<T> = T extends Record<'start' | 'onMessage' | 'onTimer', unknown> ? true : {} extends T ? true : never;
    export const found: MayBe<(typeof file)[keyof typeof file]> = true;`;
  const errors = await compileCopies(compiler, ['@weekend/protocol'], new Map([['probe.ts', probe]]));
  if (errors.some(({ path, code }) => path === 'probe.ts' && code === notAssignable))
    throw new CommandRefused(t('compose-no-protocol', { file: displayPath(file) }));
}
