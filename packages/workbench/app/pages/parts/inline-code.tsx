/** Shows a message in which backticks mark code. */
import type { FunctionComponent } from 'preact';

export const InlineCode: FunctionComponent<{ text: string }> = ({ text }) => (
  <>{text.split(/`([^`]+)`/).map((part, i) => (i % 2 === 1 ? <code key={i}>{part}</code> : part))}</>
);
