import { describe, expect, test } from 'vitest';
import { linearizable } from '../linearizable/linearizable.ts';
import { detectLog, kvLog, registerLog } from './log.ts';

const jepsen = [
  'INFO  jepsen.util - 0\t:invoke\t:write\t3',
  'INFO  jepsen.util - :nemesis\t:info\t:start\tnil',
  'INFO  jepsen.util - 1   :invoke :cas    [3 4]',
  'INFO  jepsen.util - 0\t:ok\t:write\t3',
  'INFO  jepsen.util - 1   :info   :cas    :timed-out',
  'INFO  jepsen.util - 0\t:invoke\t:cas\t[1 2]',
  'INFO  jepsen.util - 0\t:fail\t:cas\t[1 2]',
  'INFO  jepsen.util - 0\t:invoke\t:read\tnil',
  'INFO  jepsen.util - 0\t:ok\t:read\t4',
].join('\n');

describe('a log of Jepsen', () => {
  test('returns operations with their outcomes, and line numbers as times', () => {
    expect(registerLog(jepsen).history).toEqual([
      { process: 0, input: { kind: 'write', value: 3 }, call: 1, completion: { kind: 'ok', at: 4, output: null } },
      { process: 1, input: { kind: 'cas', from: 3, to: 4 }, call: 3, completion: { kind: 'info' } },
      { process: 0, input: { kind: 'cas', from: 1, to: 2 }, call: 6, completion: { kind: 'fail' } },
      { process: 0, input: { kind: 'read' }, call: 8, completion: { kind: 'ok', at: 9, output: 4 } },
    ]);
  });

  test('returns a verdict', () => {
    const { history, model } = registerLog(jepsen);
    expect(linearizable(history, model).kind).toBe('ok');
  });
});

describe('one record per line', () => {
  test('as EDN, from a store that returns an empty text for a missing key', () => {
    const { history, model } = kvLog(
      [
        '{:process 1, :type :invoke, :f :get, :key "0", :value nil}',
        '{:process 1, :type :ok, :f :get, :key "0", :value ""}',
        '{:process 1, :type :invoke, :f :append, :key "0", :value "x 1 \\"0\\" y"}',
        '{:process 1, :type :ok, :f :append, :key "0", :value "x 1 \\"0\\" y"}',
        '{:process 2, :type :invoke, :f :get, :key "0", :value nil}',
        '{:process 2, :type :ok, :f :get, :key "0", :value "x 1 \\"0\\" y"}',
      ].join('\n'),
    );
    expect(history.map(({ completion }) => completion)).toEqual([
      { kind: 'ok', at: 2, output: '' },
      { kind: 'ok', at: 4, output: null },
      { kind: 'ok', at: 6, output: 'x 1 "0" y' },
    ]);
    expect(linearizable(history, model).kind).toBe('ok');
  });

  test('as JSON, with times; an operation without a result has an unknown outcome', () => {
    const { history } = kvLog(
      [
        '{"process":"a","type":"invoke","f":"cas","key":"k","value":[null,"v"],"time":10}',
        '',
        '{"process":"b","type":"invoke","f":"put","key":"k","value":"w","time":12}',
        '{"process":"a","type":"ok","f":"cas","key":"k","value":false,"time":15}',
      ].join('\n'),
    );
    expect(history).toEqual([
      {
        process: 'a',
        input: { kind: 'cas', key: 'k', from: null, to: 'v' },
        call: 10,
        completion: { kind: 'ok', at: 15, output: false },
      },
      { process: 'b', input: { kind: 'put', key: 'k', value: 'w' }, call: 12, completion: { kind: 'info' } },
    ]);
  });
});

describe('common forms of histories', () => {
  const edn = (...records: string[]): string => records.map((record) => `{${record}}`).join('\n');
  const lost = edn(
    ':process 0, :type :invoke, :f :write, :value 7',
    ':process 0, :type :ok, :f :write, :value 7',
    ':process 1, :type :invoke, :f :read, :value nil',
    ':process 1, :type :ok, :f :read, :value 5',
  );
  const json = (value: unknown, ...fields: [string, object][]): string =>
    JSON.stringify(fields.map(([type, more]) => ({ process: 0, type, f: 'write', value, ...more })));
  const maelstrom = (...events: string[]): string =>
    events.map((event) => `2022-03-01 09:00:00,100{GMT}\tINFO\t[jepsen worker 1] jepsen.util: ${event}`).join('\n');

  test.each<[string, string, 'register' | 'kv', 'ok' | 'illegal']>([
    ['one EDN vector with comments', `; a register\n[${lost}]`, 'register', 'illegal'],
    ['several records in a line', lost.replaceAll('\n', ' '), 'register', 'illegal'],
    ['a byte-order mark and line ends of Windows', `\uFEFF${lost.replaceAll('\n', '\r\n')}`, 'register', 'illegal'],
    [
      'line ends of the old Macintosh, after a comment',
      `; a register\r${lost.replaceAll('\n', '\r')}`,
      'register',
      'illegal',
    ],
    [
      'columns',
      '0\t:invoke\t:write\t3\n0\t:ok\t:write\t3\n1\t:invoke\t:read\tnil\n1\t:ok\t:read\t9\t:odd',
      'register',
      'illegal',
    ],
    [
      'a log of Maelstrom with keys',
      maelstrom(
        '1\t:invoke\t:write\t[0 5]',
        '1\t:ok\t:write\t[0 5]',
        '0\t:invoke\t:read\t[1 nil]',
        '0\t:ok\t:read\t[1 nil]',
      ),
      'register',
      'ok',
    ],
    [
      'a nemesis',
      `{:process :nemesis, :type :info, :f :start}\n${lost.replace(':value 5', ':value 7')}`,
      'register',
      'ok',
    ],
    [
      'fields that are not needed',
      lost.replace('}', ', :exception {:via [{:at [java.net.Socket read "S.java" 10]}]}}'),
      'register',
      'illegal',
    ],
    ['a JSON array', json(3, ['invoke', {}], ['ok', {}]), 'register', 'ok'],
    ['a key-value store', edn(':process 0, :type :invoke, :f :append, :key "3", :value "a"'), 'kv', 'ok'],
  ])('%s', (_what, text, name, verdict) => {
    const log = detectLog(text);
    expect([log.name, linearizable(log.history, log.model).kind]).toEqual([name, verdict]);
  });

  test('the index decides the order, not the time', () => {
    const { history } = registerLog(json(1, ['ok', { index: 1, time: 5 }], ['invoke', { index: 0, time: 9 }]));
    expect(history).toMatchObject([{ call: 0, completion: { at: 1 } }]);
  });

  test('nanoseconds since 1970 keep their order', () => {
    const at = (time: string, type: string, f: string, value = 'null'): string =>
      `{"process":0,"type":"${type}","f":"${f}","value":${value},"time":17000000000000000${time}}`;
    const text = [
      at('00', 'invoke', 'write', '1'),
      at('40', 'ok', 'write', '1'),
      at('80', 'invoke', 'read'),
      at('90', 'ok', 'read'),
    ];
    const { history, model } = registerLog(text.join('\n'));
    expect(linearizable(history, model).kind).toBe('illegal');
  });

  test('integers beyond 2^53 are compared exactly', () => {
    const { history, model } = registerLog(
      lost.replaceAll('7', '9007199254740993').replace(':value 5', ':value 9007199254740992'),
    );
    expect(linearizable(history, model).kind).toBe('illegal');
  });

  test('the proof names the lines', () => {
    const { history, model } = registerLog(`\n${lost}`);
    const verdict = linearizable(history, model);
    expect(verdict.kind === 'illegal' && verdict.evidence.words).toContain('process 1: read → 5, lines 4 to 5');
  });
});

describe('an unreadable history is refused with its line and the expected form', () => {
  const event = (type: string, f: string, more = ''): string => `{"process":1,"type":"${type}","f":"${f}"${more}}`;

  test.each([
    ['no history at all', 'hello\nworld', 'The file has no operations. Expected: {"process": 0'],
    ['broken JSON', '{"process": 1\n', 'Line 2: the text ends before the `{` of line 1 is closed'],
    [
      'a record without a process',
      '{"type":"ok"}',
      'Line 1: the operation has no `process`. Expected: a number or a name',
    ],
    ['a title', `\nRun 1\n${event('invoke', 'read')}`, 'Line 2: `Run 1` does not begin an operation'],
    ['the quotes of Python', "{'process': 1}", "Line 1: the record begins with `'process':`"],
    ['a store without keys', event('invoke', 'get'), 'each with a `key`'],
    ['an unknown type', event('done', 'read'), 'Line 1: `type` is "done". Expected: invoke, ok, fail or info'],
    [
      'an operation that no model has',
      event('invoke', 'push'),
      'Line 1: no model has the operation `push`. Expected: read',
    ],
    ['a report on nothing', event('ok', 'read'), 'Line 1: process 1 reports `ok` for `read`, but has not invoked'],
    [
      'two operations of one process at once',
      `${event('invoke', 'read')}\n${event('invoke', 'read')}`,
      'Line 2: process 1 invokes `read` before its operation of line 1 has ended',
    ],
    [
      'a value that no register holds',
      `${event('invoke', 'read')}\n${event('ok', 'read', ',"value":{"a":1}')}`,
      'Line 2: `read` cannot return {"a":1}',
    ],
    ['a list that is not closed', `[${event('invoke', 'read')}`, 'the text ends before the list of line 1 is closed'],
    [
      'a clock that goes back',
      `${event('invoke', 'read', ',"time":9')}\n${event('ok', 'read', ',"time":8')}`,
      'Line 2: the operation ends before it begins, because its `time` is earlier than that of line 1',
    ],
    [
      'two histories in one file',
      `${event('invoke', 'read', ',"index":0')}\n${event('ok', 'read', ',"index":0')}`,
      'Lines 1 and 2 have the same `index`, 0',
    ],
    [
      'a key that only some operations have',
      `${event('invoke', 'read', ',"key":"a"')}\n{"process":2,"type":"invoke","f":"read"}`,
      'Line 2: the operation has no `key`',
    ],
    ['transactions', event('invoke', 'txn', ',"value":[["append",1,1]]'), 'Line 1: these are transactions (Elle)'],
  ])('%s', (_what, text, message) => {
    expect(() => detectLog(text)).toThrow(message);
  });

  test.each([event('invoke', 'cas', ',"value":[1,2]'), '{:process 1, :type :invoke, :f :cas, :value ["a" "b"]}'])(
    'a line that is cut off at any position: %s',
    (line) => {
      for (let end = 1; end < line.length; end++)
        expect(() => detectLog([line, line.slice(0, end), line, line].join('\n'))).toThrow(/^Line 2: .*not closed/);
    },
  );
});
