/** Runs the soak test for a few seconds on real processes. */

import { neverAborted } from '@weekend/system/wait-until';
import { mainPathFiles } from '@weekend/workshop/testing/main-path-files';
import { fullLineup } from '@weekend/workshop/testing/submissions';
import { expect, test } from 'vitest';
import { listClusterConfigs } from '../../src/config/cluster-config.ts';
import { soak } from './soak.ts';

test.for([
  ['main path', mainPathFiles],
  ['reference', {}],
] as const)(
  '%s: no acknowledged write is lost when nodes are killed, damaged or out of disk space',
  async ([, files]) => {
    const { passed, lines } = await soak({
      seconds: 4,
      nodes: 3,
      lineup: { ...fullLineup, ...files },
      signal: neverAborted,
      printLine: () => {},
    });
    expect({ passed, lines }).toMatchObject({ passed: true });
    expect(lines[0]).toMatch(/^[1-9]\d* faults, [1-9]\d* requests acknowledged/);
    expect(lines[2]).toMatch(/^✔ no acknowledged write was lost/);
    expect(listClusterConfigs().filter(({ owner }) => owner === process.pid)).toEqual([]);
  },
);
