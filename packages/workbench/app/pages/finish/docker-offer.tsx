/** Offers the optional step after "Put, kill, get": the same guide with containers. */
import type { FunctionComponent } from 'preact';
import { words } from '../../messages/words.ts';
import { cluster, docker } from '../cluster/state.ts';

export const DockerOffer: FunctionComponent<{ isWaiting: boolean; onStart(): void }> = ({ isWaiting, onStart }) => {
  const { inDocker, needsDocker } = words.value.finish;
  if (cluster.value?.runtime === 'docker') return null;
  if (!docker.value) return <span class="quiet">{needsDocker}</span>;
  return (
    <button type="button" class="link" disabled={isWaiting} onClick={onStart}>
      {inDocker}
    </button>
  );
};
