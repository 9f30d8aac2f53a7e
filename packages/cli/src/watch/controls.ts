/** Decides what each key of `watch` does, in a report and in the list of stages. */
import type { Course } from '@weekend/workshop/marks/course';
import type { Stage } from '@weekend/workshop/stages';
import type { CountHint } from './hints.ts';
import type { Action, Key } from './keys.ts';
import { moveInList, stageListLines } from './stage-list.ts';
import type { WatchDisplay, WatchSession } from './watch-session.ts';

interface Controlled {
  session: WatchSession;
  display: WatchDisplay;
  course: Course | undefined;
  countHint: CountHint;
  /** False for a submission, which has only one stage. */
  hasList: boolean;
  /** Starts to watch the files of a stage. */
  follow(stage: Stage): void;
  stop(): void;
}

interface Controls {
  /** Closes the list, and grades the stage. */
  open(stage: Stage | undefined): void;
  onKey(key: Key): void;
}

export function createControls({ session, display, course, countHint, hasList, follow, stop }: Controlled): Controls {
  /** The stage that is chosen in the open list of stages. */
  let chosen: Stage | undefined;

  const showList = (stage: Stage | undefined): void => {
    if (stage !== chosen) display.showReport(stage && { kind: 'stages', lines: stageListLines(stage, course) });
    chosen = stage;
  };

  const open = (stage: Stage | undefined): void => {
    if (!stage) return;
    showList(undefined);
    follow(stage);
    session.run(stage);
  };

  const enter = (): void => {
    const action = display.enter();
    if (action === 'quit') stop();
    else if (action === 'close') session.closeReport();
    else if (action === 'again') session.run(session.stage);
    else if (action === 'next-stage') open(session.goOn());
  };

  const onListKey = (key: Key, stage: Stage): void => {
    if (key === 'enter') {
      session.choose(stage);
      open(stage);
    } else if (key === 'up' || key === 'down') showList(moveInList(stage, key === 'up' ? -1 : 1, course));
    else if (key === 'stages') showList(undefined);
  };

  const actions: Partial<Record<Action, () => void>> = {
    quit: stop,
    enter,
    close: () => session.closeReport(),
    next: () => open(session.goOn()),
    stages: () => showList(hasList ? session.stage : undefined),
    all: () => display.toggleAll(),
    step: () => session.toggleStep(),
    hint: () => display.hint(countHint),
    answers: () => session.toggleAnswers(),
    why: () => session.toggleReport('why'),
    values: () => session.toggleReport('values'),
    compare: () => session.toggleReport('compare'),
    page: () => display.turnPage('page'),
    up: () => display.turnPage('up'),
    down: () => display.turnPage('down'),
  };

  const onReportKey = (key: Key): void => {
    if (key !== 'values' && key !== 'close' && key !== 'quit' && display.pressInViewer(key)) return;
    if (typeof key === 'number' || ['next', 'stages', 'all', 'step', 'hint', 'quit'].includes(key))
      session.closeReport();
    if (typeof key === 'number') display.answerQuestion(key);
    else actions[key]?.();
  };

  return { open, onKey: (key) => (chosen && key !== 'quit' ? onListKey(key, chosen) : onReportKey(key)) };
}
