/** Keeps the student's record in the browser. It has no rules: see `workshop/src/student`. */
import { checksum } from '@weekend/log-store';
import { withoutComments } from '@weekend/workshop/code/tokens';
import { apply, type StudentEvent } from '@weekend/workshop/student/apply';
import type { NamedStage, Student, Work } from '@weekend/workshop/student/record';
import { identifyFiles, type StageFiles } from '@weekend/workshop/student/stage-files';
import { type StudentView, view } from '@weekend/workshop/student/view';
import type { EditorStage } from '../../app/editor/data.ts';
import type { StageCard } from '../../server/http-types.ts';
import { type Entries, editKey } from './edit-times.ts';
import { readModules } from './read-modules.ts';
import { listBelow, listChanges, readStudent } from './student-keys.ts';

interface Keys {
  read(): Entries;
  write(changes: Entries): void;
  /** The last edited stage. Releases up to 0.14.0 have stored only this, and no times. */
  lastStage: string | null;
}

export interface BrowserStore {
  stages: readonly (StageCard & NamedStage)[];
  work: Work;
  view(): StudentView;
  dispatch(event: StudentEvent): void;
  cards(): StageCard[];
}

type Source = Pick<EditorStage, 'name' | 'file' | 'stub' | 'handlers' | 'steps'>;

/** `blank`: the cards of a new student. `testsHash` identifies the tests of this build of the site. */
export function createBrowserStore(
  keys: Keys,
  sources: readonly Source[],
  blank: readonly StageCard[],
  testsHash: string,
): BrowserStore {
  const sourceOf = (name: string): Source => sources.find((each) => each.name === name) as Source;
  const textOf = (name: string): string => keys.read()[sourceOf(name).file] ?? sourceOf(name).stub;
  const stages = blank.map((card) => ({ ...card, name: card.stage, handlers: sourceOf(card.stage).handlers }));

  function identify(name: string, text = sourceOf(name).stub): StageFiles {
    const files = listBelow(keys.read(), sourceOf(name).file.replace(/[^/]*$/, ''));
    return identifyFiles(text, files.filter(([path]) => path !== `${name}.ts`).sort(), (each) => `${checksum(each)}`);
  }

  function editedAt({ name }: NamedStage): number | undefined {
    const time = Number(keys.read()[editKey(sourceOf(name).file)]);
    if (!time && keys.lastStage === name) return 2;
    return codeOf(textOf(name)) === codeOf(sourceOf(name).stub) ? undefined : time || 1;
  }

  const work: Work = {
    filesOf: ({ name }) => identify(name, textOf(name)),
    editedAt,
    solutionOf: ({ name }) => ({ text: textOf(name), modules: readModules(keys.read(), sourceOf(name).file) }),
    stepsOf: ({ name }) => sourceOf(name).steps,
    hashTests: () => testsHash,
  };
  const names = sources.map(({ name }) => name);
  const read = (): Student => readStudent(keys.read(), names, (name, text) => identify(name, text).stageHash);
  return {
    stages,
    work,
    view: () => view(read(), work),
    dispatch(event) {
      const before = read();
      keys.write(listChanges(before, apply(before, event, work)));
    },
    cards() {
      const { statuses, describeFile } = view(read(), work);
      return statuses(stages).map(({ stage, ...status }) => ({ ...stage, ...status, ...describeFile(stage) }));
    },
  };
}

/** What `isUntouched` ignores besides comments. Its parser is too large for the site, so `started.test.ts` compares both rules. */
const ignored = /^import [^']*'.*?'|notWritten\(\s*'.*?'|,(?=\s*[)}\]])|[\s;]/gm;
const codeOf = (text: string): string => withoutComments(text).replaceAll('"', "'").replaceAll(ignored, '');
