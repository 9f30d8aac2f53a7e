/** Shows a message in which backticks mark code, and in which a position such as `election.ts:12:5` leads to that line. */
import type { FunctionComponent } from 'preact';
import { InlineCode } from '../parts/inline-code.tsx';
import { position, tab } from './marks.ts';

export const LinkedText: FunctionComponent<{ text: string }> = ({ text }) => (
  <span>
    {text.split(/([\w./-]+\.m?[jt]s:\d+(?::\d+)?)/).map((part, i) => {
      if (i % 2 === 0) return <InlineCode key={i} text={part} />;
      const [file = '', line, column = 1] = part.split(':');
      const show = (): void => {
        tab.value = 'code';
        position.value = { file, line: Number(line), column: Number(column) };
      };
      return (
        <button key={i} type="button" class="link position" onClick={show}>
          {part}
        </button>
      );
    })}
  </span>
);
