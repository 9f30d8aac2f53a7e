import { expect, test } from 'vitest';
import { composeFile } from './compose-file.ts';
import { chooseFirstVoters, type FirstVoters } from './first-voters.ts';
import { type ComposeOptions, parseOptions } from './options.ts';
import { parseSubnet, type Subnet } from './subnet.ts';

const subnet = parseSubnet('10.77.0.0/24') as Subnet;

const file = (nodes: number, first: FirstVoters = {}): string =>
  composeFile({ ...(parseOptions([String(nodes)]) as ComposeOptions), subnet, ...first }, '.', 'project');

const three = ['node1', 'node2', 'node3'];
const strict = { firstStart: 'all' } as const;

test.each<[string, number, string, string[] | undefined, FirstVoters]>([
  ['a first file', 3, '', undefined, {}],
  ['the same size, during a replacement', 3, file(3), ['node1', 'node3'], {}],
  ['a smaller file', 1, file(3), three, {}],
  ['a larger file with volumes', 7, file(3), three, { voters: three }],
  ['a larger file with volumes, after the earlier file was deleted', 7, '', three, { voters: three }],
  ['a larger file without volumes', 7, file(3), [], {}],
  ['a larger file without Docker', 7, file(3), undefined, strict],
  ['that file again', 7, file(7, strict), undefined, strict],
  ['a file that grows twice', 9, file(5, { voters: three }), [...three, 'node4', 'node5'], { voters: three }],
  ['a file that has its first size again', 3, file(5, { voters: three }), three, {}],
  ['a file whose volumes were deleted', 7, file(7, { voters: three, ...strict }), [], {}],
])('%s', (_name, count, earlier, withVolume, expected) => {
  expect(chooseFirstVoters(count, earlier, withVolume)).toEqual(expected);
});
