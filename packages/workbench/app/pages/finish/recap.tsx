/** Says what the file of each Raft stage did in the run that has just ended. */
import type { FunctionComponent } from 'preact';
import { stageNames } from '../../../run/setup.ts';
import type { Run } from '../../messages/en/finish.ts';
import { words } from '../../messages/words.ts';

export const Recap: FunctionComponent<{ run: Run; references: readonly string[] }> = ({ run, references }) => {
  const w = words.value.finish.recap;
  const isAllOwn = !stageNames.some((stage) => references.includes(stage));
  return (
    <section class="card recap">
      <h2>{isAllOwn ? w.ownTitle : w.title}</h2>
      {stageNames.map((stage) => (
        <p key={stage}>
          <strong>{(references.includes(stage) ? w.reference : w.own)(`${stage}.ts`)}</strong>
          {w[stage](run)}
        </p>
      ))}
    </section>
  );
};
