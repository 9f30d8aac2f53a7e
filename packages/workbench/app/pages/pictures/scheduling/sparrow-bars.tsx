/** Shows the mean response time of a job under each of Sparrow's policies, at 80 % load. */
import { words } from '../../../messages/words.ts';
import { type SparrowPicture, sparrowPolicies } from './pictures.ts';

export const SparrowBars = ({ times }: { times: SparrowPicture }) => {
  const w = words.value.scheduling.sparrow;
  const longest = Math.max(...Object.values(times).filter(Number.isFinite));
  return (
    <dl class="bars">
      {sparrowPolicies.map((policy) => (
        <div key={policy}>
          <dt>{w.policies[policy]}</dt>
          <dd>
            <span class={`bar ${policy}`} style={{ width: `${(70 * Math.min(times[policy], longest)) / longest}%` }} />
            <strong>{Number.isFinite(times[policy]) ? `${Math.round(times[policy])} ms` : w.never}</strong>
          </dd>
        </div>
      ))}
    </dl>
  );
};
