/** Lists the modules that the playground can use for each stage. */
import type { CodeProblem, Module } from '../http-types.ts';

export interface CodeVersions {
  list: Record<string, Choice>;
  troubles: readonly Trouble[];
}

interface Choice {
  /** The module's URL, or empty if it cannot be loaded. `troubles` contains the reason. */
  mine: string;
  /** Whether the student has started the stage. */
  isWritten: boolean;
  reference: string;
  mutants: string[];
  variants: string[];
  /** The correct file after each step. Step 1 has index 0. */
  checkpoints: string[];
}

interface Trouble extends CodeProblem {
  stage: string;
}

export function findCodeVersions(modules: readonly Module[]): CodeVersions {
  const list: Record<string, Choice> = {};
  const troubles: Trouble[] = [];
  for (const { stage, who, name, url = '', problem, isWritten } of modules) {
    if (problem) troubles.push({ stage, ...problem });
    const choice = (list[stage] ??= {
      mine: '',
      isWritten: false,
      reference: '',
      mutants: [],
      variants: [],
      checkpoints: [],
    });
    if (isWritten) choice.isWritten = true;
    switch (who) {
      case 'mine':
      case 'reference':
        choice[who] = url;
        break;
      case 'mutant':
      case 'variant':
        if (url) choice[`${who}s`].push(url);
        break;
      case 'checkpoint':
        choice.checkpoints[Number(name.slice('step-'.length)) - 1] = url;
        break;
      default:
        who satisfies never;
    }
  }
  return { list, troubles };
}
