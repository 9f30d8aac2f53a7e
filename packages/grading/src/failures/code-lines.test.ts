import { expect, test } from 'vitest';
import { excerptOf, markLastLines } from './code-lines.ts';

const source = `const limit = 3;
const unused = 4;
const helper = (x) => x > limit;
function handle(x) {
  if (helper(x)) {
    accept();
  } else {
    refuse();
  }
}`.split('\n');

const shown = (...calls: number[][]): number[] =>
  excerptOf(
    calls.map((lines, number) => ({ number, name: 'handle', lines: { 'a.ts': lines }, printed: [] })),
    { 'a.ts': source },
  ).map(({ line }) => line);

test('the function comes before its helper and the constant that the helper uses', () => {
  expect(shown([4, 5, 3, 6])).toEqual([4, 5, 6, 1, 3]);
});

test('the lines of all calls are shown, with the `else` between two branches', () => {
  expect(shown([4, 5, 3, 6], [4, 5, 3, 8])).toEqual([4, 5, 6, 7, 8, 1, 3]);
});

const sender = `function handle(x) {
  if (x) return refuse();
  send({
    value: read(),
  });
  return;
}
function read() {
  return 1;
}
function refuse() {
  send(false);
}`.split('\n');

test.for([
  { ran: [1, 2], last: [2] },
  { ran: [1, 2, 3, 4, 8, 9, 6], last: [3] },
  { ran: [1, 2, 3, 4, 8, 9], last: [3] },
  { ran: [1, 2, 11, 12], last: [12] },
])('a call with the lines $ran ends in $last', ({ ran, last }) => {
  const [call, sources] = [{ number: 0, name: 'handle', lines: { 'a.ts': ran }, printed: [] }, { 'a.ts': sender }];
  const marked = markLastLines(excerptOf([call], sources), call, sources);
  expect(marked.filter(({ isLast }) => isLast).map(({ line }) => line)).toEqual(last);
});
