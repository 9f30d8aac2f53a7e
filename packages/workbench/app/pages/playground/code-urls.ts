/** Finds the modules that a run needs in the server's list of code. */
import { keyOf, needed, type Setup } from '../../../run/index.ts';
import type { CodeVersions } from '../../../server/code/code-versions.ts';
import type { CodeUrls } from './worker/messages.ts';

export function findCodeUrls(setup: Setup, code: CodeVersions | undefined): CodeUrls {
  if (!code) return {};
  return Object.fromEntries(
    needed(setup).map((each) => {
      const { mine = '', reference = '', mutants = [] } = code.list[each.stage] ?? {};
      if (each.who === 'mine') return [keyOf(each), mine];
      if (each.who === 'reference') return [keyOf(each), reference];
      return [keyOf(each), mutants[Number(each.who.slice('mutant-'.length)) - 1] ?? ''];
    }),
  );
}

/** Returns a text that changes with the run's code. A file that does not compile has no URL, so its error stands for it. */
export function identifyCode(setup: Setup, code: CodeVersions | undefined): string {
  const urls = findCodeUrls(setup, code);
  const troubles = code?.troubles.filter(({ stage }) => `mine ${stage}` in urls);
  return JSON.stringify([urls, troubles]);
}
