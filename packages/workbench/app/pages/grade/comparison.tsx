/** Offers the comparison of the student's file with the solution, if that is unlocked. */
import { useSignal } from '@preact/signals';
import type { FunctionComponent } from 'preact';
import { words } from '../../messages/words.ts';
import { Scroller } from '../../scroller.tsx';
import { Dialog } from '../parts/dialog.tsx';
import { useJson } from '../use-json.ts';
import { code } from './grades.ts';

const classes: Record<string, string> = { '+': 'added', '-': 'removed', '@': 'quiet' };

export const Comparison: FunctionComponent<{ stage: string }> = ({ stage }) => {
  const open = useSignal(false);
  // Loads it again when the dialog opens, because the step or the language may have changed.
  const version = JSON.stringify([code.value, open.value]);
  const { patch, html } = useJson<{ patch?: string; html?: string }>(`/api/comparison/${stage}`, version) ?? {};
  const w = words.value.grade;
  if (patch === undefined) return null;
  return (
    <>
      <button type="button" onClick={() => (open.value = true)}>
        {w.compare}
      </button>
      <Dialog open={open} title={w.compare}>
        {html ? <Scroller class="comparison" label={w.compare} drawing={html} /> : <Patch patch={patch} />}
      </Dialog>
    </>
  );
};

const Patch: FunctionComponent<{ patch: string }> = ({ patch }) => (
  <Scroller class="comparison" label={words.value.grade.compare}>
    <p>{words.value.grade.comparison}</p>
    <pre>
      {patch.split('\n').map((line, i) => (
        <span key={i} class={classes[line.charAt(0)]}>
          {line}
        </span>
      ))}
    </pre>
  </Scroller>
);
