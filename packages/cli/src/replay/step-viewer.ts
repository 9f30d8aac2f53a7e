/** Shows a run step by step in a terminal. Enter, n, → and ↓: next; p, ← and ↑: previous; q: quit. */
import process from 'node:process';
import { emitKeypressEvents, type Key } from 'node:readline';
import { t } from '@weekend/messages/t';
import type { Shape } from '@weekend/protocol';
import { colorize } from '@weekend/system/terminal/text';
import type { Step } from '@weekend/trace-view/text';
import { stateLines, stepLines } from './step-lines.ts';

/** The number of earlier lines that are shown above the current step. */
const previousSteps = 6;

export async function showSteps(steps: readonly Step<Shape>[], lastLines: readonly string[]): Promise<void> {
  const { stdin, stdout } = process;
  emitKeypressEvents(stdin);
  stdin.setRawMode(true);
  stdin.resume();
  try {
    await new Promise<void>((resolve) => {
      let index = 0;
      const render = () => stdout.write(`\u001B[2J\u001B[H${renderStep(steps, index, lastLines).join('\n')}\n`);
      stdin.on('keypress', (_text: string, key: Key) => {
        const next = stepAfterKey(key, index, steps.length);
        if (next === undefined) resolve();
        else {
          index = next;
          render();
        }
      });
      render();
    });
  } finally {
    stdin.removeAllListeners('keypress');
    stdin.setRawMode(false);
    stdin.pause();
  }
}

/** Returns the step to show after a key, or undefined to quit. */
export function stepAfterKey({ name, ctrl }: Key, index: number, stepCount: number): number | undefined {
  if (name === 'q' || name === 'escape' || (ctrl && name === 'c')) return undefined;
  if (['return', 'enter', 'n', 'right', 'down', 'space'].includes(name ?? ''))
    return Math.min(index + 1, stepCount - 1);
  if (['p', 'left', 'up', 'backspace'].includes(name ?? '')) return Math.max(index - 1, 0);
  if (name === 'home') return 0;
  if (name === 'end') return stepCount - 1;
  return index;
}

export function renderStep(steps: readonly Step<Shape>[], index: number, lastLines: readonly string[]): string[] {
  const step = steps[index] as Step<Shape>;
  const before = steps
    .slice(Math.max(0, index - previousSteps), index)
    .map(({ text }) => colorize('dim', `       ${text}`));
  return [
    ...before,
    ...stepLines(step, index, steps.length),
    '',
    ...stateLines(step),
    ...(index === steps.length - 1 ? ['', ...lastLines] : []),
    '',
    colorize('dim', t('walk-keys')),
  ];
}
