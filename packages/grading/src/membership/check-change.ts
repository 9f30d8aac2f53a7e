/** Checks that a leader has added or removed exactly one node, as requested. */
import type { Members } from '@weekend/raft';
import { check } from './check.ts';

export function checkChange(what: 'add' | 'remove', member: string, before: Members, after: Members): void {
  const all = ({ voters, learners }: Members) => [...voters, ...learners];
  const isMember = all(after).includes(member);
  check(isMember === (what === 'add'), 'not-changed', { node: 'n1', change: what, member });
  const roles = ({ voters, learners }: Members, node: string): string =>
    [voters, learners].map((nodes) => nodes.filter((each) => each === node).length).join();
  const nodes = [...new Set([...all(before), ...all(after)])];
  const others = nodes.filter((each) => each !== member && roles(before, each) !== roles(after, each));
  check(others.length === 0, 'others-changed', { node: 'n1', member, others });
  const expected = before.version + 1;
  check(after.version === expected, 'wrong-version', { node: 'n1', found: after.version ?? null, expected });
}
