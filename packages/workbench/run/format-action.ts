/**
 * Formats an action with which the user changes a run, such as a crash. Transcripts and saved files always use English.
 */
import type { UserAction } from './action.ts';

/** An action of the user, its line in the transcript, and whether it was possible. */
export interface ManualAction {
  action: UserAction;
  line: string;
  done: boolean;
}

export function formatManualAction({ action, line, done }: ManualAction): string {
  const own = formatAction(action);
  if (!done) return `By hand: ${own}, which was not possible`;
  return line === '' || line === own ? `By hand: ${own}` : `By hand: ${own}: ${line}`;
}

export function formatAction(action: UserAction): string {
  switch (action.kind) {
    case 'crash':
    case 'restart':
    case 'pause':
    case 'resume':
      return `${action.kind} ${action.node}`;
    case 'cut':
    case 'join':
      return `${action.kind} ${action.from} -> ${action.to}`;
    case 'heal':
      return 'heal';
    case 'drop':
    case 'duplicate':
    case 'deliver':
      return `${action.kind} message ${action.id}`;
    case 'hold':
      return `hold message ${action.id} back for ${action.by} ms`;
    case 'fire':
      return `fire the ${action.timer} timer of ${action.node}`;
    case 'ask':
      return action.ask.kind === 'put'
        ? `ask ${action.node} to put ${action.ask.key}=${action.ask.value}`
        : `ask ${action.node} to ${action.ask.kind}`;
    default:
      return action satisfies never;
  }
}
