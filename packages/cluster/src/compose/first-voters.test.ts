import { expect, test } from 'vitest';
import { composeFile } from './compose-file.ts';
import { chooseFirstVoters } from './first-voters.ts';
import { parseGeneratedFile } from './generated-file.ts';
import { parseOptions } from './options.ts';
import { parseSubnet, type Subnet } from './subnet.ts';

const subnet = parseSubnet('10.77.0.0/24') as Subnet;

const file = (nodes: number, voters?: string[]): string =>
  composeFile({ ...parseOptions([String(nodes)]), subnet, voters }, '.', 'project');

const three = ['node1', 'node2', 'node3'];

test.each<[string, number, string, string[] | undefined, string[] | undefined]>([
  ['a first file', 3, '', undefined, undefined],
  ['the same size, during a replacement', 3, file(3), ['node1', 'node3'], undefined],
  ['a smaller file', 1, file(3), three, undefined],
  ['a larger file with volumes', 7, file(3), three, three],
  ['a larger file with volumes, after the earlier file was deleted', 7, '', three, three],
  ['a larger file without volumes', 7, file(3), [], undefined],
  ['a larger file without Docker', 7, file(3), undefined, undefined],
  ['a file that grows twice', 9, file(5, three), [...three, 'node4', 'node5'], three],
  ['a file that has its first size again', 3, file(5, three), three, undefined],
  ['a file whose volumes were deleted', 7, file(7, three), [], undefined],
])('%s', (_name, count, earlier, withVolume, expected) => {
  expect(chooseFirstVoters(count, parseGeneratedFile(earlier), withVolume)).toEqual(expected);
});
