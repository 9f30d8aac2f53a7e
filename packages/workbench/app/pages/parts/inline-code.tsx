/** Shows a message in which backticks mark code. */
import type { FunctionComponent } from 'preact';

export const InlineCode: FunctionComponent<{ text: string }> = ({ text }) => (
  <>{text.split(/`([^`]+)`/).map((part, i) => (i % 2 === 1 ? <code key={i}>{part}</code> : part))}</>
);

/** Shows such a message as one element, so that a flex container such as a notice does not separate its parts. */
export const MessageSpan: typeof InlineCode = ({ text }) => (
  <span>
    <InlineCode text={text} />
  </span>
);
