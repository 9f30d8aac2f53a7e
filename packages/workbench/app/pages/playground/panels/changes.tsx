/** The fields that an event has changed, one per line. */
import type { FunctionComponent } from 'preact';
import type { RunEvent } from '../../../../run/index.ts';
import { words } from '../../../messages/words.ts';
import { scene } from '../model.ts';
import { valueText } from '../words.ts';

const maxChanges = 12;

export const Changes: FunctionComponent<{ event: RunEvent }> = ({ event }) => {
  const w = words.value.playground;
  return (
    <div class="changes">
      <h3>{event.index === scene.value?.index ? w.changedNow : w.changedBy(event.index)}</h3>
      {event.changes.length === 0 && <p class="quiet">{w.nothingChanged}</p>}
      {event.changes.slice(0, maxChanges).map(({ path, before, after }) => (
        <p key={path} class="change">
          <strong>{path}</strong> {before !== undefined && valueText(before)} → <ins>{valueText(after)}</ins>
        </p>
      ))}
    </div>
  );
};
