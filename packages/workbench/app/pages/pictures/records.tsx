/** Shows the calls of a log store on the left, its records on the disk on the right, and crashes across both. */
import type { FunctionComponent } from 'preact';
import type { Side } from '../../../server/http-types.ts';
import { words } from '../../messages/words.ts';
import { InlineCode } from '../parts/inline-code.tsx';

export const Records: FunctionComponent<{ rows: readonly { side: Side | undefined; text: string }[] }> = ({ rows }) => (
  <div class="records">
    <p class="quiet">
      <span>{words.value.pictures.caller}</span> <span>{words.value.pictures.store}</span>
    </p>
    <ol>
      {rows.map(({ side, text }, i) => (
        <li key={i} class={side}>
          {side === 'between' ? <InlineCode text={text} /> : <code>{text}</code>}
        </li>
      ))}
    </ol>
  </div>
);
