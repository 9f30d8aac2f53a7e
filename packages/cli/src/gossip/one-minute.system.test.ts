import { expect, test } from 'vitest';
import { startAgent, startStudent, waitForAll } from '../../testing/serf-cluster.ts';

/** Agents write this line to their log every 30 s. The second line appears 60 to 90 s after their start. */
const stateExchange = 'Initiating push/pull sync';

test('a member is alive on all agents for a minute', { tags: ['serf'] }, async () => {
  const name = `student-${process.pid}`;
  const s1 = await startAgent('s1');
  const agents = [s1, await startAgent('s2', { seed: s1.listen }), await startAgent('s3', { seed: s1.listen })];
  await startStudent(name, `127.0.0.1:${s1.listen.port}`);
  await waitForAll(agents, `EventMemberJoin: ${name}`);

  await s1.log.waitFor(stateExchange, s1.log.count(stateExchange) + 2);
  for (const agent of agents) {
    expect(await agent.run('members', '-status=alive')).toContain(name);
    expect(agent.log.has(`EventMemberFailed: ${name}`)).toBe(false);
  }
});
