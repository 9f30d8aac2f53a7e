/** Draws the disk of stage 06 after each event, and what the node finds on it. */
import type { DiskMoment } from '@weekend/lessons/scenes';
import type { FunctionComponent } from 'preact';
import { words } from '../../messages/words.ts';

export const Disk: FunctionComponent<{ moments: readonly DiskMoment[] }> = ({ moments }) => {
  const w = words.value.pictures.disk;
  return (
    <ol class="moments bare-list">
      {moments.map(({ event, records, result }, moment) => (
        <li key={moment}>
          <strong>{w.events[event](records.length)}</strong>
          <div class={records[0]?.text === '' ? 'blocks' : 'platter'}>
            {records.length === 0 && <span class="quiet">{w.empty}</span>}
            {records.map(({ text, state }, i) => (
              <span key={i} class={`record ${state}`}>
                {text && (
                  <>
                    <code>{text}</code> <small>{w.states[state]}</small>
                  </>
                )}
              </span>
            ))}
          </div>
          {result && <span class="result">{w.results[result]}</span>}
        </li>
      ))}
    </ol>
  );
};
