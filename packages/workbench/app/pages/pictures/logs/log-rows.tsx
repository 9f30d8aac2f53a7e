/** Shows the logs of a cluster at one moment. */
import type { FunctionComponent } from 'preact';
import type { NodeView } from '../../../../run/index.ts';
import { words } from '../../../messages/words.ts';
import { LogRow } from '../../playground/panels/logs.tsx';

export const LogRows: FunctionComponent<{ nodes: readonly NodeView[] }> = ({ nodes }) => (
  <div class="log-rows">
    {nodes.map((node) => (
      <LogRow key={node.address} node={node} w={words.value.playground} />
    ))}
  </div>
);
