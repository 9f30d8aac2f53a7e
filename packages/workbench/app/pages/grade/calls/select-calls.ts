/** Decides which calls the editor shows, and which of their values. */
import type { WireCall } from '../../../../server/http-types.ts';
import type { MarkedLine, Selection } from '../marks.ts';
import type { CallsState } from './use-calls.ts';

/** Adds the values of the selected calls to the marks. An event can have any number of calls. */
export function withCalls(selection: Selection, state: CallsState): Selection {
  const { marks, event, calls: chosen } = selection;
  if (state.kind === 'failed' && marks.kind === 'ran')
    return { event, marks: { ...marks, lines: marks.lines.map((line) => ({ ...line, runs: [] })) } };
  // The lines of an event have only numbers, and the request for the calls finds out whether the files have changed.
  if ((state.kind === 'loading' || state.kind === 'changed') && chosen === 'of-event')
    return { ...selection, marks: { kind: 'ran', lines: [] } };
  if (state.kind !== 'loaded' || chosen === undefined) return selection;
  const calls = findCalls(state, selection);
  return {
    ...selection,
    event: calls[0]?.event ?? event,
    marks: { kind: 'ran', lines: listLines(calls), calls: calls.map((call) => state.calls.indexOf(call)) },
  };
}

export function findCalls(state: CallsState & { kind: 'loaded' }, { event, calls }: Selection): WireCall[] {
  const index = calls === 'of-report' ? state.reported : calls;
  return state.calls.filter((call, i) => (calls === 'of-event' ? call.event === event : i === index));
}

/** If several calls ran one line, each of its rows names its call. */
function listLines(calls: readonly WireCall[]): MarkedLine[] {
  const all = calls.flatMap(({ name, lines }) => lines.map((line) => ({ ...line, name })));
  return [...Map.groupBy(all, ({ file, line }) => `${file}:${line}`).values()].flatMap((same) =>
    same.map(({ name, ...line }) => ({
      ...line,
      runs: line.runs.map((run) => (same.length > 1 ? `${name}: ${run}` : run)),
    })),
  );
}
