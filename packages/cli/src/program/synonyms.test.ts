import { expect, test } from 'vitest';
import { parseOnly } from '../../testing/parse-only.ts';
import { explained, synonyms } from './synonyms.ts';
import { version } from './version.ts';

test.for(Object.entries(synonyms))(
  '`%s` is a valid command, and is suggested for its synonyms',
  async ([command, words]) => {
    expect(await parseOnly(command)).toBe(command === '--version' ? version : undefined);
    for (const word of words) expect(await parseOnly(word), word).toContain(`weekend ${command}"`);
  },
);

test.for(Object.values(explained).flat())(
  '`%s` gets advice with valid commands, and no similar spelling',
  async (phrase) => {
    const [complaint, ...advice] = String(await parseOnly(phrase)).split('\n');
    expect(complaint).toMatch(/unknown command '\w+'($| \(did you mean ")/);
    expect(advice).not.toEqual([]);
    for (const command of advice.join('\n').match(/(?<=weekend )[^"\n]+/g) ?? [])
      expect(await parseOnly(command)).toBeUndefined();
  },
);

test.for([
  ['cluster restart n1', /cluster stop n1\n.* cluster start n1/],
  ['kv put greeting hello', /curl.* -X PUT/],
  ['member list', /mean "\w+ weekend cluster status"\?/],
  ['member remove n2', /mean "\w+ weekend cluster remove NODE"\?/],
  ['cluster snapshot save keys.backup', /cluster backup FILE/],
  ['stop', /mean "\w+ weekend cluster stop"\?/],
  ['cluster down -v', /already deletes the data, while "cluster stop" keeps it.*docker compose down -v/s],
  ['cluster down n2', /--help"\.\nTo stop/],
  ['cluster delete n2', /^.*cluster remove NODE/],
  ['cluster up -d', /in the background/],
  ['cluster up --nodes 3', /--help"\.$/],
  ['cluster start', /cluster up/],
  ['cluster start n1 n2', /cluster start --help"\.$/],
  ['check', /weekend grade/],
] as const)('`%s` leads to %s', async ([line, expected]) => {
  expect(await parseOnly(line)).toMatch(expected);
});

test('a typing mistake gets the similar word', async () => {
  expect(await parseOnly('wacth')).toContain('did you mean watch?');
  expect(await parseOnly('cluster stauts')).toContain('did you mean status?');
});

test('the suggested comparison names a stage, because `diff` needs one without a submission', async () => {
  expect(await parseOnly('solution')).toContain('diff STAGE --against reference');
});
