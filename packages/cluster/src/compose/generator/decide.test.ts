/** Tests the generator's decision as a table: a command line and facts, and the files, the message or the refusal that follow. */
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { parseYaml } from '../document.ts';
import { readFlags } from '../generate-again.ts';
import { type GeneratedFile, parseGeneratedFile } from '../generated-file.ts';
import { parseOptions } from '../options.ts';
import { machinesIn } from '../stack-file.ts';
import { parseSubnet, type Subnet } from '../subnet.ts';
import { type Decision, decide } from './decide.ts';
import type { ComposeFacts, Facts, StackFacts } from './read-facts.ts';

const folder = resolve('/no-such-folder');
const path = join(folder, 'out.yml');

const decideFor = (command: string, facts: Facts): Decision =>
  decide(parseOptions([...command.split(' '), `--output=${path}`]), facts);

const empty = { output: { kind: 'missing' }, earlierFlags: {}, newKey: 'new-key' } as const;
const noCompose: ComposeFacts = {
  kind: 'compose',
  ...empty,
  earlier: undefined,
  project: { name: 'demo', needsVariable: true, recorded: undefined },
  hasKey: false,
  networks: [],
  withVolume: undefined,
  handInStore: { kind: 'no-new-hand-in' },
};
const noStack: StackFacts = {
  kind: 'stack',
  ...empty,
  keyFile: { kind: 'missing' },
  newHandIn: undefined,
  swarmMachines: [],
};

/** Returns the facts of a folder in which this command has run. */
function afterCompose(command: string): ComposeFacts {
  const { text } = decideFor(command, noCompose).file;
  const earlier = { ...(parseGeneratedFile(text) as GeneratedFile), path };
  const project = { ...noCompose.project, needsVariable: false };
  return {
    ...noCompose,
    output: { kind: 'text', text },
    earlierFlags: readFlags(earlier),
    earlier,
    project,
    hasKey: true,
  };
}

function afterStack(command: string): StackFacts {
  const { text } = decideFor(command, noStack).file;
  return { ...noStack, output: { kind: 'text', text }, keyFile: { kind: 'text', text: 'old-key' } };
}

const three = afterCompose('3');
const stack = afterStack('3 --swarm --machines=a,b');
const networks = [{ owner: 'the office', subnet: parseSubnet('10.77.0.0/24') as Subnet }];
const origin = 'ada.zip';

test.each<[string, string, Facts, Partial<GeneratedFile>, RegExp]>([
  ['an empty folder', '5', noCompose, { nodes: 5, project: 'demo', timeoutFactor: 5 }, /out\.yml: 5 nodes/],
  ['the same file again', '3', three, { nodes: 3 }, /out\.yml: 3 nodes/],
  ['a used subnet', '3', { ...noCompose, networks }, { subnet: '10.77.1.0/24' }, /3 nodes/],
  ['an earlier subnet', '3', afterCompose('3 --subnet=10.9.0.0/24'), { subnet: '10.9.0.0/24' }, /3 nodes/],
  ['more nodes', '5 -f', three, { nodes: 5, voters: undefined }, /earlier file had 3 nodes/],
  ['more nodes than volumes', '5 -f', { ...three, withVolume: ['node1'] }, { voters: ['node1'] }, /node1/],
  ['fewer nodes', '2 -f', three, { nodes: 2 }, /docker volume rm demo_node3-data/],
  ['an omitted flag', '3 -f', afterCompose('3 --base-port=9000'), { basePort: '8080' }, /--base-port 9000 --force/],
  ['a lost key', '3', { ...three, hasKey: false }, { project: 'demo' }, /had no cluster key/],
  ['a first hand-in', '3', { ...noCompose, handInStore: { kind: 'no-engine', origin } }, { nodes: 3 }, /3 nodes/],
  [
    'a hand-in, no volumes',
    '3',
    { ...three, handInStore: { kind: 'listed', origin, nodes: [] } },
    { nodes: 3 },
    /3 nodes/,
  ],
  ['another factor', '3 --swarm -f --timeout-factor=2', stack, { timeoutFactor: 2 }, /factor has changed/],
])('writes a file for %s', (_, command, facts, settings, message) => {
  const { file, changes, advice } = decideFor(command, facts);
  expect(parseGeneratedFile(file.text)).toMatchObject(settings);
  expect([...changes, ...advice].join('\n')).toMatch(message);
});

test.each<[string, string, Facts, RegExp]>([
  ['a different file', '3 --base-port=9000', three, /already exists\. Replace it/],
  ['another size', '5', three, /first delete .* "docker compose down -v"/],
  ['a different stack', '5 --swarm', stack, /already exists\. Replace it/],
  ['an unreadable file', '3 -f', { ...noCompose, output: { kind: 'unreadable', why: 'locked' } }, /locked/],
  ['a used subnet', '3 --subnet=10.77.0.0/24', { ...noCompose, networks }, /overlaps .*the office/],
  ['unknown volumes', '3 -f', { ...three, handInStore: { kind: 'no-engine', origin } }, /ada\.zip/],
  [
    'used volumes',
    '3 -f',
    { ...three, handInStore: { kind: 'listed', origin, nodes: ['node4'] } },
    /down -v.*rm demo_node4/s,
  ],
  ['a shared project', '3', { ...noCompose, handInStore: { kind: 'shared', origin, file: path } }, /cluster of .*out/],
  ['the volumes of a stack', '3 --swarm -f', { ...stack, newHandIn: origin }, /out\.yml, .*cluster\.key\.env/],
  ['an empty key', '3 --swarm', { ...noStack, keyFile: { kind: 'text', text: '\n' } }, /cluster\.key\.env/],
  ['a repeated hostname', '3 --swarm', { ...noStack, swarmMachines: ['lab-1', 'lab-1', 'lab-2'] }, /lab-1/],
])('refuses %s', (_, command, facts, reason) => {
  expect(() => decideFor(command, facts)).toThrow(reason);
});

test.each<[string, Facts, string[], string | undefined]>([
  [
    '3',
    noCompose,
    ['WEEKEND_CLUSTER_KEY=new-key', 'COMPOSE_PROJECT_NAME=demo', `# Folder: ${JSON.stringify(folder)}`],
    undefined,
  ],
  ['3', { ...three, project: noCompose.project }, ['COMPOSE_PROJECT_NAME=demo'], undefined],
  ['3', three, [], undefined],
  ['3 --swarm', noStack, [], 'new-key'],
  ['3 --swarm', stack, [], undefined],
])('only a folder without a key gets one: %s, case %#', (command, facts, envLines, stackKey) => {
  expect(decideFor(command, facts)).toMatchObject({ envLines, stackKey });
});

test.each([
  ['4 --swarm -f', ['a', 'b', 'a', 'c']],
  ['4 --swarm -f --machines=d', ['d', 'd', 'd', 'd']],
])('%s binds the nodes to %j', (command, machines) => {
  const { file } = decideFor(command, { ...stack, swarmMachines: ['a', 'b', 'c'] });
  expect(Object.values(machinesIn(file.text))).toEqual(machines);
});

test.each<[string, Facts]>([
  ['2', noCompose],
  ['2 --swarm', noStack],
])('the log of each node has a limit: %s', (command, facts) => {
  const node = { logging: { driver: 'json-file', options: { 'max-size': '10m', 'max-file': '2' } } };
  expect(parseYaml(decideFor(command, facts).file.text).contents).toMatchObject({
    services: { node1: node, node2: node },
  });
});
