/** Shows an error, which a screen reader announces at once. With `hasCode`, backticks in the text mark code. */
import type { FunctionComponent } from 'preact';
import { isConnected } from '../server.ts';
import { MessageSpan } from './inline-code.tsx';

/** Shows nothing while the workbench is unreachable, because the shell's notice then names the cause. */
export const Alert: FunctionComponent<{ text: string; hasCode?: boolean; class?: string }> = (props) =>
  isConnected.value ? (
    <p class={props.class ? `notice bad ${props.class}` : 'notice bad'} role="alert">
      {props.hasCode ? <MessageSpan text={props.text} /> : props.text}
    </p>
  ) : null;
