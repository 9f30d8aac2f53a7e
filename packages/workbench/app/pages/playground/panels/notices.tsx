/**
 * Explains why a run has stopped: a broken invariant, an error or an endless loop in a handler, or a file that cannot be loaded.
 */

import { needed } from '../../../../run/index.ts';
import { words } from '../../../messages/words.ts';
import { GradeLink } from '../../finish/grade-link.tsx';
import { InlineCode } from '../../parts/inline-code.tsx';
import { isConnected } from '../../server.ts';
import { formatEvent } from '../format-event.ts';
import { again, back, busy, reloadMs, scene, setup, trouble, useReference } from '../model.ts';
import type { PlaygroundError } from '../playground-error.ts';

interface Notice {
  key: string;
  tone: 'bad' | 'good' | 'plain';
  title: string;
  /** The text of a notice: sentences, and code that can be copied. */
  lines: readonly (string | { code: string })[];
  /** The student's stages that can have caused the problem. The notice links to their grades. */
  stages?: readonly string[];
  button?: { text: string; press: () => void };
}

/** The buttons change the run, which only the playground allows. */
export const Notices = ({ hasButtons = true }: { hasButtons?: boolean }) => (
  <div class="notices">
    {current().map(({ key, tone, title, lines, stages, button }) => (
      <div key={key} class={`notice ${tone}`} role={tone === 'bad' ? 'alert' : 'status'}>
        <strong>
          <InlineCode text={title} />
        </strong>
        {lines.map((line, i) =>
          typeof line === 'string' ? (
            <span key={i}>
              <InlineCode text={line} />
            </span>
          ) : (
            <code key={i}>{line.code}</code>
          ),
        )}
        {stages && hasButtons ? (
          <GradeLink run={{ kind: 'failed', thrownIn: scene.value?.thrown?.stage }} stages={stages} />
        ) : null}
        {button && hasButtons ? (
          <button type="button" onClick={button.press}>
            {button.text}
          </button>
        ) : null}
      </div>
    ))}
  </div>
);

const current = (): Notice[] =>
  [ofTrouble(), ofBroken(), ofThrown(), ofCalm(), ofReload(), ofBusy()].filter((notice) => notice !== undefined);

function ofTrouble(): Notice | undefined {
  const now = trouble.value;
  // Without the workbench, no file loads. The shell's notice says so.
  if (now === undefined || (!isConnected.value && now.kind !== 'hung')) return undefined;
  const w = words.value.beside;
  switch (now.kind) {
    case 'hung':
      return {
        key: 'hung',
        tone: 'bad',
        title: w.neverReturned,
        lines: [w.loops(now.index, words.value.run.upcoming(now.what)), w.allIsKept],
        stages: listOwnStages(),
        button: { text: w.stepBefore, press: () => void again(now.index) },
      };
    case 'hung-at-load':
    case 'not-loaded': {
      const file = w.file(now.stage, now.who);
      const isHung = now.kind === 'hung-at-load';
      return {
        key: now.kind,
        tone: 'bad',
        title: isHung ? w.neverEnds(file) : w.notLoaded(file),
        lines: [isHung ? w.loopsOutside : words.value.shell.ended(whyNotLoaded(now.why)), w.loadedOnSave],
        stages: now.who === 'mine' ? [now.stage] : [],
        button: toReference(now.stage, now.who),
      };
    }
    case 'internal-error':
      return {
        key: 'internal-error',
        tone: 'bad',
        title: w.cannotGoOn,
        lines: [now.message],
        button: { text: w.reload, press: () => location.reload() },
      };
    default:
      return now satisfies never;
  }
}

function whyNotLoaded(why: Extract<PlaygroundError, { kind: 'not-loaded' }>['why']): string {
  const w = words.value.beside;
  switch (why.kind) {
    case 'no-file':
      return w.noFile;
    case 'failed':
      return w.loadFailed(formatEvent(why.message));
    case 'no-export':
      return w.noExport(why.name);
    case 'with-place':
      return w.at(formatEvent(why.message, why.encoded), why.place);
    default:
      return why satisfies never;
  }
}

function ofBroken(): Notice | undefined {
  const broken = scene.value?.broken;
  if (broken === undefined) return undefined;
  const [rule = '', ...rest] = broken.split(': ');
  const w = words.value.beside;
  return {
    key: 'broken',
    tone: 'bad',
    title: w.ruleBroken(rule),
    lines: [w.stopsHere(rest.join(': '))],
    button: { text: words.value.playground.oneBack, press: () => void back() },
  };
}

function ofThrown(): Notice | undefined {
  const thrown = scene.value?.thrown;
  if (!thrown) return undefined;
  const { node, message, encoded, stage, isNotWritten } = thrown;
  const w = words.value.beside;
  const title = stage ? w.causedError(w.file(stage, 'mine'), w.stages[stage], node) : w.threw(node);
  return {
    key: 'thrown',
    tone: 'bad',
    title: isNotWritten ? w.needsUnwritten(node) : title,
    lines: [encoded ? formatEvent(message, encoded) : { code: formatEvent(message) }, w.othersGoOn],
    stages: stage ? [stage] : listOwnStages(),
    ...(stage && { button: toReference(stage, 'mine') }),
  };
}

function ofReload(): Notice | undefined {
  if (reloadMs.value === undefined) return undefined;
  const forget = (): void => {
    reloadMs.value = undefined;
  };
  return {
    key: 'reloaded',
    tone: 'good',
    title: words.value.run.saved(reloadMs.value),
    lines: [],
    button: { text: words.value.beside.hide, press: forget },
  };
}

function ofCalm(): Notice | undefined {
  return scene.value?.isCalm ? { key: 'calm', tone: 'plain', title: words.value.beside.calm, lines: [] } : undefined;
}

function ofBusy(): Notice | undefined {
  return busy.value ? { key: 'busy', tone: 'plain', title: words.value.beside.running, lines: [] } : undefined;
}

const listOwnStages = (): string[] => needed(setup.value).flatMap(({ stage, who }) => (who === 'mine' ? stage : []));

const toReference = (stage: string, who: string) => ({
  text: words.value.beside.useReference,
  press: () => void useReference(stage, who),
});
