import { describe, expect, test } from 'vitest';
import { picture } from '../src/display/picture.ts';
import { linearizable } from '../src/linearizable/linearizable.ts';
import { detectLog, kvLog, registerLog } from '../src/read/log.ts';
import { etcdLogs, kvLogs } from './recorded.ts';

describe('recorded histories', { tags: ['porcupine'] }, () => {
  test('every etcd log gets the recorded verdict', () => {
    for (const { name, text, verdict } of etcdLogs()) {
      expect(registerLog(text).check('linearizable').kind, name).toBe(verdict);
    }
  });

  test('every key-value store log gets the recorded verdict', () => {
    for (const { name, text, verdict } of kvLogs()) {
      expect(kvLog(text).check('linearizable').kind, name).toBe(verdict);
    }
  });

  test('no log gets a warning', () => {
    for (const { name, text } of [...etcdLogs(), ...kvLogs()]) expect(detectLog(text).warnings, name).toBeUndefined();
  });

  test('the proof of every illegal log has few operations and is illegal on its own', () => {
    for (const { name, text } of etcdLogs().filter(({ verdict }) => verdict === 'illegal')) {
      const { history, model } = registerLog(text);
      const verdict = linearizable(history, model);
      if (verdict.kind !== 'illegal') throw new Error(`${name} is illegal`);
      const { operations } = verdict.evidence;
      expect(operations.length, name).toBeLessThan(12);
      const withUnknownOutcomes = history.map((operation, index) => {
        if (operations.includes(index) || operation.completion.kind === 'fail') return operation;
        return { ...operation, completion: { kind: 'info' } as const };
      });
      expect(linearizable(withUnknownOutcomes, model).kind, name).toBe('illegal');
    }
  });

  test('the picture of thousands of operations is a few dozen bars and one strip', () => {
    const largest = kvLogs().find(({ name }) => name.includes('c50'));
    const { history, model } = kvLog(largest?.text ?? '');
    const svg = picture(history, model, linearizable(history, model));
    expect(history.length).toBeGreaterThan(1_000);
    expect(svg.match(/<g><title>/g)?.length).toBeLessThan(61);
    expect(svg.length).toBeLessThan(100_000);
  });
});
