/** Provides the packages that stages and the book's examples import. Each worker that runs such code includes this file. */
import { packages } from '../server/code/packages.ts';

Object.assign(globalThis, { [Symbol.for('weekend-packages')]: packages });

/** Returns the text of a module that exports the worker's copy of a package. */
export const packageModule = (name: string): string =>
  `export const { ${Object.keys(packages[name] ?? {})} } = globalThis[Symbol.for('weekend-packages')]['${name}'];\n`;
