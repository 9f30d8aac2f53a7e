/** Calls the student's `inspect`, and validates its result. */
import type { Address, Protocol, Shape } from '@weekend/protocol';
import { discardCalls, nextCallNumber } from '@weekend/protocol/execution';
import { formatValue } from '@weekend/trace-view/text';
import type { Request, View } from '../../../../../solutions/99-own-raft/own-raft.ts';
import { isNotWritten } from '../../stage-errors.ts';
import { failure } from './check.ts';

export type AnyRaft = Protocol<Shape> & { inspect(state: object): View };

/** Returns the suite's own copy of a request that a client has sent, so that `===` compares requests. */
export type FindRequest = (value: unknown) => Request | undefined;

/** Returns a copy of the node's View. Throws a failure if there is none. */
export function readView(raft: AnyRaft, node: Address, state: object, find: FindRequest): View {
  const firstCall = nextCallNumber();
  let view: Partial<View> | undefined;
  try {
    view = raft.inspect(state);
  } catch (error) {
    throw isNotWritten(error) ? error : failure('inspect-threw', { node, error: String(error) });
  }

  const refuse = (field: string, value: unknown): never => {
    throw failure('wrong-view', { node, field, value: formatValue(value).slice(0, 200) });
  };
  const readList = (field: 'log' | 'committed', list: unknown = view?.[field]): Request[] =>
    Array.isArray(list) ? list.map((each, i) => find(each) ?? refuse(`${field}[${i}]`, each)) : refuse(field, list);
  const { term, isLeader } = view ?? {};
  const copy = {
    term: typeof term === 'number' && Number.isInteger(term) ? term : refuse('term', term),
    isLeader: typeof isLeader === 'boolean' ? isLeader : refuse('isLeader', isLeader),
    log: readList('log'),
    committed: readList('committed'),
    ...(view && 'compacted' in view && { compacted: Number(formatValue(view.compacted ?? 0)) }),
  };
  // A report shows the lines of `inspect` only if they are the mistake.
  discardCalls(firstCall);
  return copy;
}
