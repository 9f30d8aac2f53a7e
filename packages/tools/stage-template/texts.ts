/** The English texts of stage NN: its title, its milestones with their hints, and its mistakes. */
import type { StageTexts } from '../../grading/src/texts/texts.ts';

export const en = {
  title: 'My stage',
  milestones: {
    replies: {
      title: 'A node learns which peers it can reach',
      rule: 'A node waits for each peer until this peer replies',
      hints: [
        'What does a node do with a Ping, and what with a Pong?',
        'At the start, `waitingFor` contains all peers. Only a Pong changes it.',
        'Reply to each Ping with a Pong. Remove the sender of a Pong from `waitingFor`.',
      ],
    },
    retries: {
      title: 'A node retries until each peer has replied',
      rule: 'The network can lose any message',
      hints: [
        'What happens if the second Ping is lost too?',
        'A timer fires only once.',
        'In `onTimer`, ping each peer in `waitingFor`, and start the timer again.',
      ],
    },
  },
  mistakes: {
    'still-waiting': ({ node, peer, ms }: { node: string; peer: string; ms: number }) => ({
      found: `${node} still waits for ${peer} after ${ms} ms.`,
      expected: `${node} has received a Pong, because it can reach ${peer}.`,
    }),
    'stopped-waiting': ({ node, peer }: { node: string; peer: string }) => ({
      found: `${node} does not wait for ${peer}.`,
      expected: `${peer} stays in \`waitingFor\`, because it has not replied.`,
    }),
  },
} satisfies StageTexts;
