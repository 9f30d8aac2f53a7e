import { expect, test } from 'vitest';
import { isSelected } from './affected.ts';
import { findTestFiles } from './test-files.ts';

const select = (changed: string[], dependents: string[], hasChangedPage = false) =>
  findTestFiles().filter((file) =>
    isSelected(file, { changed, affected: [...changed, ...dependents], hasChangedPage }),
  );

test('a change in api selects its own tests and the comparison with Consul, but not the whole product', () => {
  const files = select(['packages/api'], ['packages/cluster', 'packages/cli', 'packages/tools']);
  expect(files).toContain('packages/api/src/router.system.test.ts');
  expect(files).toContain('packages/cluster/testing/consul/comparison.system.test.ts');
  expect(files).toContain('packages/tools/src/first-steps.test.ts');
  expect(files.filter((file) => /^solutions|docker[.]system|^packages\/(cli|tools).*system/.test(file))).toEqual([]);
});

test('a change in the simulator selects the mutants, which depend on it indirectly', () => {
  expect(select(['packages/simulator'], ['packages/grading', 'solutions/03-election'])).toContain(
    'solutions/03-election/election.system.test.ts',
  );
  expect(select(['packages/explorer'], ['packages/grading', 'packages/tools']).join()).toContain(
    'generated-mutants.system',
  );
});

test('a changed package runs its tests with Docker too', () => {
  expect(select(['packages/cluster'], [])).toContain('packages/cluster/src/docker/real.docker.system.test.ts');
});

test('a changed solution selects the reports of its mutants, and a changed page does not', () => {
  const reports = 'packages/cli/src/grade/mutants.system.test.ts';
  expect(select(['solutions/09-gossip'], [])).toContain(reports);
  expect(select(['solutions/09-gossip'], []).join()).toContain('generated-mutants.system');
  expect(select([], [], true)).toContain('packages/tools/testing/pages/links.test.ts');
  expect(select([], [], true)).not.toContain(reports);
});
