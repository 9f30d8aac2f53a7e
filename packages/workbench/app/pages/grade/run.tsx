/** A small playground on the page of a Raft stage. It shows the failed run, or a running cluster if there is none. */
import type { FunctionComponent } from 'preact';
import { useEffect } from 'preact/hooks';
import { words } from '../../messages/words.ts';
import { act, close, open, openStory, play, playing, scene, trouble } from '../playground/model.ts';
import { Events } from '../playground/panels/events.tsx';
import { Logs } from '../playground/panels/logs.tsx';
import { whoRuns } from '../playground/panels/node-panel.tsx';
import { Notices } from '../playground/panels/notices.tsx';
import { Ring } from '../playground/ring/ring.tsx';
import '../playground/style.css';
import './run.css';

export const Run: FunctionComponent<{ storyId: string | undefined }> = ({ storyId }) => {
  useEffect(() => {
    void (storyId === undefined ? open(new URLSearchParams()) : openStory(storyId, 0));
    return close;
  }, [storyId]);
  // If the run cannot be repeated, the failure shows its events as text.
  if (storyId !== undefined && trouble.value) return null;
  const w = words.value.playground;
  return (
    <section class="card pane run" aria-label={w.cluster}>
      {storyId === undefined && <Notices />}
      {storyId === undefined && (
        <header>
          <h2>{w.clusterRuns(whoRuns('n1'))}</h2>
          <WriteButton />
          <button type="button" class="small" onClick={() => play()}>
            {playing.value ? w.pause : w.play}
          </button>
        </header>
      )}
      <div class="run-picture">
        <Ring />
        <Events />
      </div>
      <Logs />
    </section>
  );
};

/** Sends a write to the leader, so that the logs have an entry to replicate. */
const WriteButton: FunctionComponent = () => {
  const leader = scene.value?.view.nodes.find(({ role }) => role === 'leader');
  const write = async (): Promise<void> => {
    if (!leader) return;
    await act({
      kind: 'ask',
      node: leader.address,
      ask: { kind: 'put', key: 'x', value: String(leader.log.length), flags: 0 },
    });
    play(true);
  };
  return (
    <button type="button" class="small" disabled={!leader} onClick={write}>
      {words.value.tour.write}
    </button>
  );
};
