/** Guides through the first minute in the playground: watch an election, write a key, kill the leader. */
import { useSignal } from '@preact/signals';
import type { FunctionComponent } from 'preact';
import type { UserAction } from '../../../run/index.ts';
import { words } from '../../messages/words.ts';
import { linkTo } from '../../router.ts';
import { act, play, playing, scene, select } from './model.ts';

export const Tour: FunctionComponent = () => {
  const isHidden = useSignal(false);
  const nodes = scene.value?.view.nodes;
  if (isHidden.value || !nodes) return null;
  const leader = nodes.find(({ role }) => role === 'leader');
  const isWritten = nodes.some(({ log, commitIndex }) =>
    log.entries.some(({ label }, i) => label.includes('=') && log.first + i <= commitIndex),
  );
  const isKilled = nodes.some(({ condition }) => condition === 'down');
  const step = currentStep(leader !== undefined, isWritten, isKilled);
  const node = leader?.address ?? '';
  const run = async (action: UserAction): Promise<void> => {
    await select(node);
    await act(action);
    play(true);
  };
  const w = words.value.tour;
  return (
    <section class="notice tour" aria-label={w.title}>
      <span role="status">{w.steps[step](node)}</span>
      {step === 'watch' && !playing.value && (
        <button type="button" class="primary" onClick={() => play(true)}>
          {w.start}
        </button>
      )}
      {step === 'write' && (
        <button
          type="button"
          class="primary"
          onClick={() => run({ kind: 'ask', node, ask: { kind: 'put', key: 'x', value: '1', flags: 0 } })}
        >
          {w.write}
        </button>
      )}
      {step === 'kill' && (
        <button type="button" class="primary" onClick={() => run({ kind: 'crash', node })}>
          {w.kill}
        </button>
      )}
      {step === 'done' && <a href={linkTo('grade')}>{w.next}</a>}
      <button type="button" onClick={() => (isHidden.value = true)}>
        {words.value.beside.hide}
      </button>
    </section>
  );
};

/** Returns the step from the state of the cluster, so that the tour also follows the user's own actions. */
function currentStep(
  hasLeader: boolean,
  isWritten: boolean,
  isKilled: boolean,
): 'watch' | 'write' | 'kill' | 'wait' | 'done' {
  if (!hasLeader) return isKilled ? 'wait' : 'watch';
  if (!isWritten) return 'write';
  return isKilled ? 'done' : 'kill';
}
