/** The lines above the ring: the last event in bold, and the previous ones in grey. */
import type { FunctionComponent } from 'preact';
import type { View } from '../../../../run/index.ts';
import { language, words } from '../../../messages/words.ts';
import { describeRun } from '../describe-run.ts';
import { listedEvents } from '../model.ts';

export const Caption: FunctionComponent<{ view: View }> = ({ view }) => {
  const lines = describeRun(listedEvents.value, view, words.value, language.value);
  return (
    <p class="run-caption">
      {lines.slice(0, -1).map((line, i) => (
        <span key={i}>{line} </span>
      ))}
      <strong>{lines.at(-1)}</strong>
    </p>
  );
};
