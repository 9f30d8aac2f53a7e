/** Lets one running node receive random changes of the members. New leaders commit these changes or overwrite them. */
import { type Members, membersAt } from '@weekend/raft';
import type { Random } from '@weekend/simulator';
import type { RandomScenario } from '../../scenario.ts';
import type { RandomOptions } from '../../suite.ts';
import { randomScenarios } from '../raft/random-runs.ts';
import { append, logOf, members, type Node, type StartNode } from './test-nodes.ts';

const runs = { label: 'configurations, event', seedsPerRun: 20, events: 30 };

/** Calls `checkNode` after each message. */
export const anyConfigurations = (
  options: RandomOptions,
  checkNode: (node: Node) => void,
): RandomScenario<StartNode>[] =>
  randomScenarios<StartNode>(options, runs, (start, randoms) => {
    const node = start();
    for (const random of randoms) {
      const { currentTerm, commitIndex, log } = node.state;
      const term = currentTerm + 1;
      // A leader begins a change only after the previous change is committed.
      const kept = random.happens(0.4) ? commitIndex : log.length;
      const changes: Record<number, Members> = random.happens(0.6)
        ? { 2: changeOne(membersAt(node.state, kept).members, random) }
        : {};
      append(node, 'n2', term, kept, logOf([term, term], changes), kept + 1);
      checkNode(node);
    }
  });

/** Removes a voter, promotes a learner, or adds a learner. */
function changeOne({ version, voters, learners }: Members, random: Random): Members {
  const name = random.pick(['n1', 'n1', 'n4', 'n5']);
  const without = (names: readonly string[]): string[] => names.filter((each) => each !== name);
  if (voters.includes(name)) return members(version + 1, without(voters), learners);
  if (learners.includes(name)) return members(version + 1, [...voters, name], without(learners));
  return members(version + 1, voters, [...learners, name]);
}
