/** Shows the calls of a log store on the left, and its records on the disk on the right. */
import type { FunctionComponent } from 'preact';
import { words } from '../../../messages/words.ts';
import type { DiskEvent } from './experiment.ts';

export const Records: FunctionComponent<{ events: readonly DiskEvent[] }> = ({ events }) => (
  <ol class="disk">
    {events.map((event, i) => (
      <li key={i} class={event.kind}>
        {words.value.pictures.disk[event.kind]} {'text' in event && <code>{event.text}</code>}
      </li>
    ))}
  </ol>
);
