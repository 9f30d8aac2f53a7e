/** Creates the error that the author of a protocol reads: the broken rule, and the run that breaks it. */
import { ContractViolation } from '@weekend/protocol';
import { formatShortRun } from '@weekend/trace-view/text';
import type { Failure, Stuck } from '../guided/model.ts';

const shownEventsAfterFaults = 10;

/** `usedGlobals`: see `HandlerMonitor`. `errors`: what the user's checks have thrown, by message. */
export function createError(
  failure: Failure,
  hasTimes: boolean,
  usedGlobals: ReadonlyMap<string, string>,
  errors: ReadonlyMap<string, unknown>,
): Error {
  const subject = 'rule' in failure ? failure.rule : failure.node;
  const cause = 'error' in failure ? failure.error : errors.get(failure.message);
  const advice = [...usedGlobals].map(([name, instead]) => `A handler uses \`${name}\`. ${instead}.`);
  const isNonDeterministic = cause instanceof ContractViolation && cause.mistake?.id === 'not-deterministic';
  if (isNonDeterministic && advice.length > 0) {
    // Leaves out the search's own guess at the cause.
    const trace = failure.run.trace.filter(({ kind }) => kind !== 'throw');
    const title = `${subject}: your handler is not deterministic. It may use only \`state\`, its arguments and \`world\`.`;
    return new Error([title, ...advice, ...formatShortRun(trace, { hasTimes })].join('\n'));
  }
  const run =
    failure.kind === 'stuck' ? formatStuckRun(failure, hasTimes) : formatShortRun(failure.run.trace, { hasTimes });
  return new Error([`${subject}: ${failure.message}`, ...run, ...advice].join('\n'), cause ? { cause } : {});
}

/** Shows the faults, the first events after them, and how long the checker has waited. */
function formatStuckRun({ run: { trace }, waitedEvents, isIdle }: Stuck, hasTimes: boolean): string[] {
  const endOfFaults = trace.findIndex(({ kind }) => kind === 'heal');
  const later = trace
    .slice(endOfFaults)
    .filter(({ kind }) => kind === 'deliver' || kind === 'timer' || kind === 'drop');
  const lastShown = later.length > shownEventsAfterFaults ? later[shownEventsAfterFaults - 1] : undefined;
  const shown = lastShown ? trace.slice(0, trace.indexOf(lastShown) + 1) : trace;
  const waited = `${waitedEvents.toLocaleString('en')} ${waitedEvents === 1 ? 'event' : 'events'}`;
  return [
    ...formatShortRun(shown, { hasTimes, marksLastCall: false }),
    ...(lastShown ? ['      …'] : []),
    `✘     The checker waited for ${waited}${isIdle ? '. No message or timer is left.' : ', but `check` did not pass.'}`,
  ];
}
