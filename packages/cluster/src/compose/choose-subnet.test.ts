import { expect, test } from 'vitest';
import { chooseSubnet } from './choose-subnet.ts';
import { parseSubnet, type Subnet, showSubnet, subnetAround } from './subnet.ts';

function choose(used: string[], { flag = '', earlier = '', nodes = 5 } = {}) {
  const networks = used.map((cidr) => ({ owner: 'wlan0', subnet: subnetAround(cidr) as Subnet }));
  const { subnet, warnings } = chooseSubnet({ subnet: parseSubnet(flag), nodes }, earlier, networks);
  return [showSubnet(subnet), ...warnings];
}

const campus = '10.12.3.4/8';

test.each([
  [['192.168.1.20/24', '172.17.0.1/16'], '10.77.0.0/24'],
  [['10.77.0.9/24'], '10.77.1.0/24'],
  [[campus, '172.17.0.1/16'], '172.16.77.0/24'],
  [[campus, '172.20.0.5/12'], '192.168.77.0/24'],
])('beside %j, a new file gets %s', (used, expected) => {
  expect(choose(used)).toEqual([expected]);
});

test('an existing file keeps its subnet, also when the default is free again', () => {
  expect(choose([], { earlier: '172.16.77.0/24' })).toEqual(['172.16.77.0/24']);
});

test.each([{ flag: '10.77.0.0/24' }, { earlier: '10.77.0.0/24' }])('refuses %j instead of changing it', (given) => {
  expect(() => choose([campus], given)).toThrow('for example --subnet 172.16.77.0/24');
});

test.each([{ flag: '10.77.0.0/24' }, { nodes: 6 }])('%j changes a subnet for five nodes, with a warning', (given) => {
  const warning = expect.stringContaining('"docker compose down"');
  expect(choose([], { earlier: '10.5.0.0/29', ...given })).toEqual(['10.77.0.0/24', warning]);
});

test('suggests no subnet outside the private ranges', () => {
  expect(() => choose([campus, '172.16.0.1/12', '192.168.0.1/16'])).toThrow(/with --subnet\.$/);
  expect(() => choose([campus], { flag: '10.0.0.0/11' })).toThrow(/with --subnet\.$/);
});
