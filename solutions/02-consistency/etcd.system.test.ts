/**
 * Tests the reference's linearizability checker with runs of a real etcd. These histories lie in a folder beside the
 * repository, which may be missing.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { History, Operation } from '@weekend/consistency';
import { expect, test } from 'vitest';
import { consistency } from './consistency.ts';

const folder = join(import.meta.dirname, '..', '..', '..', 'shared', 'data', 'histories');

test('each history of etcd gets the recorded verdict', { tags: ['porcupine'], timeout: 300_000 }, () => {
  const verdicts = JSON.parse(readFileSync(join(folder, 'verdicts.json'), 'utf8'));
  const logs = readdirSync(folder).filter((name) => /^etcd_[0-9]+[.]log$/.test(name));
  expect(logs).not.toEqual([]);
  for (const name of logs) {
    const history = readLog(readFileSync(join(folder, name), 'utf8'));
    expect(history.length, name).toBe(verdicts[name].operations);
    expect(consistency.isLinearizable(history), name).toBe(verdicts[name].verdict === 'ok');
  }
});

/** Returns the operations of a log. Its lines are in chronological order, so the line numbers serve as times. */
function readLog(text: string): History {
  const history: Operation[] = [];
  const open = new Map<string, Operation>();
  for (const [at, line] of text.split('\n').entries()) {
    const [, process, type, f, value] = /jepsen[.]util - (\d+)\s+:(\w+)\s+:(\w+)\s+(.+)$/.exec(line) ?? [];
    if (!process || !type || !f || !value) continue;
    if (type === 'invoke') {
      const operation: Operation = { process, input: inputOf(f, value), call: at, completion: { kind: 'info' } };
      open.set(process, operation);
      history.push(operation);
      continue;
    }
    const operation = open.get(process);
    if (!operation) throw new Error(`line ${at + 1} reports on what nobody has invoked`);
    if (type === 'ok') operation.completion = { kind: 'ok', at, output: outputOf(f, value) };
    // The type `fail` also means that the condition of a compare-and-set was false.
    if (type === 'fail') operation.completion = { kind: 'fail' };
  }
  return history;
}

function inputOf(f: string, value: string): Operation['input'] {
  const numbers = [...value.matchAll(/\d+/g)].map(Number);
  if (f === 'read') return { kind: 'read' };
  if (f === 'write') return { kind: 'write', value: numbers[0] as number };
  return { kind: 'cas', from: numbers[0] as number, to: numbers[1] as number };
}

function outputOf(f: string, value: string): number | boolean | null {
  if (f === 'read') return value === 'nil' ? null : Number(value);
  return f === 'cas' ? true : null;
}
