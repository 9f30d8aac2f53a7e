/** Offers the comparison of the student's file with the solution. A locked solution opens as in the terminal. */
import { useSignal } from '@preact/signals';
import type { FunctionComponent } from 'preact';
import { useEffect } from 'preact/hooks';
import type { Answer, SolutionComparison, SolutionLock } from '../../../server/http-types.ts';
import { isSite } from '../../is-site.ts';
import { words } from '../../messages/words.ts';
import { Scroller } from '../../scroller.tsx';
import { Alert } from '../parts/alert.tsx';
import { Dialog } from '../parts/dialog.tsx';
import { getJson, isAnswer, postCommand } from '../server.ts';

const classes: Record<string, string> = { '+': 'added', '-': 'removed', '@': 'quiet' };

interface ComparisonProps {
  stage: string;
  /** A milestone of the step to show. Default: the step that the student has reached. */
  milestone?: string;
}

export const Comparison: FunctionComponent<ComparisonProps & { class?: string }> = (props) => {
  const open = useSignal(false);
  const w = words.value.grade;
  // The static site has the reference solutions only in minified form.
  if (isSite) return null;
  return (
    <>
      <button type="button" class={props.class} onClick={() => (open.value = true)}>
        {w.compare}
      </button>
      <Dialog open={open} title={w.compare}>
        <Content {...props} />
      </Dialog>
    </>
  );
};

const Content: FunctionComponent<ComparisonProps> = ({ stage, milestone = '' }) => {
  const loaded = useSignal<SolutionComparison | Answer | undefined>(undefined);
  const load = async (): Promise<void> => {
    const request = getJson<SolutionComparison>(`/api/comparison/${stage}?milestone=${milestone}`);
    loaded.value = await request.catch(({ message }: Error): Answer => ({ ok: false, message }));
  };
  useEffect(() => void load(), [stage, milestone]);
  const result = loaded.value;
  if (!result || isAnswer(result)) return <p role="status">{result?.message ?? '…'}</p>;
  if ('lock' in result) return <Unlock stage={stage} lock={result.lock} onOpen={load} />;
  const { html, patch } = result;
  return html ? (
    <Scroller class="comparison" label={words.value.grade.compare} drawing={html} />
  ) : (
    <Patch patch={patch} />
  );
};

const Unlock: FunctionComponent<{ stage: string; lock: SolutionLock; onOpen(): void }> = ({ stage, lock, onOpen }) => {
  const key = useSignal('');
  const refusal = useSignal('');
  const w = words.value.grade.unlock;
  const submit = async (event: Event): Promise<void> => {
    event.preventDefault();
    const { ok, message } = await postCommand(`/api/unlock/${stage}`, { key: key.value });
    if (ok) onOpen();
    else refusal.value = message;
  };
  return (
    <form class="column" onSubmit={submit}>
      <p>{w.locks[lock]}</p>
      <p class="row">
        {lock === 'key' && (
          <label>
            {w.key}{' '}
            <input required maxLength={100} value={key} onInput={(event) => (key.value = event.currentTarget.value)} />
          </label>
        )}
        <button type="submit">{w.open}</button>
      </p>
      {refusal.value && <Alert text={refusal.value} hasCode />}
    </form>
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
