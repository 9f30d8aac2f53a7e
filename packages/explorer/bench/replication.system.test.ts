/** Checks the log replication stage with the explorer, starting with Figure 8 (c). */
import { formatRaft } from '@weekend/raft';
import { formatTranscript } from '@weekend/trace-view/text';
import { expect, test } from 'vitest';
import { explore } from '../src/index.ts';
import { figure8, loadElection, loadReplication, mutantFile } from './raft.ts';

const election = await loadElection('election.ts');
const reference = await loadReplication('log-replication.ts');

test('starting with Figure 8 (c), the reference loses no committed entry', () => {
  const verdict = explore({
    ...figure8(election, reference),
    goals: [{ name: 'Figure 8 (d): s5 leads', reached: ({ s5 }) => s5?.role.kind === 'leader' }],
    budget: { states: 50_000 },
  });
  expect(verdict).toMatchObject({ kind: 'budget-spent', goals: [{ reached: true }] });
});

test.each(['counts-older-terms', 'its-term-is-new-enough'])(
  'starting with Figure 8 (c), %s is found with the same events as in the paper',
  async (name) => {
    const mutant = await loadReplication(mutantFile('04-log-replication', name));
    const verdict = explore({ ...figure8(election, mutant), budget: { states: 50_000 } });
    if (verdict.kind !== 'violated') throw new Error(`${name} is ${verdict.kind}`);
    expect(verdict.rule).toBe('Leader Completeness (§5.4)');
    expect(verdict.message).toBe('s5 leads term 5 without the committed entry 2 of term 2');
    const transcript = formatTranscript(verdict.run.trace, formatRaft);
    expect(transcript).toContain('s3@4 -> s1 AppendEntriesReply match=2');
    expect(transcript).toContain('timeout s5 => candidate@5');
    expect(transcript.at(-2)).toMatch(/^s\d@5 -> s5 RequestVoteReply granted => leader@5$/);
    expect([verdict.run.steps, transcript.length <= 12]).toEqual([8, true]);
  },
);
