/** Tests the suite with the reference, the mutants, and unusual but correct solutions. */
import { solutionSuite } from '@weekend/grading/solution.suite';
import { election as reference } from './election.ts';

await solutionSuite({
  stage: 'election',
  reference,
  folder: import.meta.dirname,
  seeds: { reference: 200, variants: 50 },
  growing: [
    [['onNewerTerm'], ['newer-term']],
    [
      ['onNewerTerm', 'onElectionTimeout'],
      ['newer-term', 'stand-for-election'],
    ],
    [
      ['onNewerTerm', 'onElectionTimeout', 'onRequestVote'],
      ['newer-term', 'stand-for-election', 'one-vote-a-term', 'up-to-date-log'],
    ],
    [
      ['onNewerTerm', 'onElectionTimeout', 'onRequestVote', 'onRequestVoteReply'],
      ['newer-term', 'stand-for-election', 'one-vote-a-term', 'up-to-date-log', 'majority'],
    ],
  ],
  random: 'vote-expires',
});
