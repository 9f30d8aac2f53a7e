/**
 * Lists the imports of stubs. A stub keeps those of all its releases: `git pull` would otherwise remove an import from
 * a student's file that uses it.
 */
import { parseSync } from 'oxc-parser';
import type { Names } from './released-names.ts';

const groupPrefix = (stage: string): string => `imports of the stub ${stage} from `;

/** Returns one group for each imported package. A type is listed as `type:NAME`. */
export const stubImports = (stage: string, stub: string): Names =>
  Object.fromEntries(
    parseSync('stub.ts', stub).module.staticImports.map(({ moduleRequest, entries }) => [
      groupPrefix(stage) + moduleRequest.value,
      entries.map(({ isType, localName }) => `${isType ? 'type:' : ''}${localName.value}`),
    ]),
  );

/** Returns the imports of a stage's stub in `names` by package, as they are written in an import statement. */
export const importsOfStub = (stage: string, names: Names): Names =>
  Object.fromEntries(
    Object.entries(names)
      .filter(([group]) => group.startsWith(groupPrefix(stage)))
      .map(([group, list]) => [group.slice(groupPrefix(stage).length), list.map((name) => name.replace(':', ' '))]),
  );
