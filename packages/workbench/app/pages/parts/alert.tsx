/** Shows an error, which a screen reader announces at once. With `hasCode`, backticks in the text mark code. */
import type { FunctionComponent } from 'preact';
import { MessageSpan } from './inline-code.tsx';

export const Alert: FunctionComponent<{ text: string; hasCode?: boolean; class?: string }> = (props) => (
  <p class={props.class ? `notice bad ${props.class}` : 'notice bad'} role="alert">
    {props.hasCode ? <MessageSpan text={props.text} /> : props.text}
  </p>
);
