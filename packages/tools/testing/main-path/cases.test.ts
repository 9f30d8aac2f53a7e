/** Compares the answers to the cases of the tasks with what the solutions do. */
// @module-tag house-rules
import { pathToFileURL } from 'node:url';
import { stageExportName, Turn } from '@weekend/protocol';
import {
  type Answer,
  type AppendEntries,
  bootedState,
  type ClientOperation,
  type Entry,
  type Raft,
  type RequestId,
  type Stages,
  type State,
  type Write,
} from '@weekend/raft';
import { builtInStages, findStage, referenceFile } from '@weekend/workshop/stages';
import { splitAtCases } from '@weekend/workshop/steps';
import { readTask } from '@weekend/workshop/task';
import { describe, expect, test } from 'vitest';

async function importSolution<Slot extends keyof Stages>(name: string): Promise<Stages[Slot]> {
  return (await import(pathToFileURL(referenceFile(findStage(name))).href))[stageExportName(name)];
}

const election = await importSolution<'election'>('election');
const replication = await importSolution<'replication'>('log-replication');
const store = await importSolution<'keyValue'>('kv-store');

type Language = 'en' | 'ja';

/** The bold part of an answer. */
type Verdict = Record<Language, string>;

/** The rows of a step's table of cases, without the heading. Each row is a list of cells. */
type Table = string[][];

/** For each step, a function that runs its cases. No handler decides those of step 5 in stage 05. */
const runs: [stage: string, step: number, run: (table: Table) => Verdict[]][] = [
  ['election', 3, voteOnce],
  ['election', 4, (table) => table.slice(1).map(([, voter, candidate]) => yesOrNo(grantsByLog(voter, candidate)))],
  ['election', 5, countVotes],
  ['log-replication', 2, acceptEntries],
  ['log-replication', 3, surviveLateMessages],
  ['log-replication', 6, commit],
  ['kv-store', 2, replyToWrites],
  ['kv-store', 3, surviveRetries],
  ['kv-store', 4, read],
  ['kv-store', 9, listKeys],
];

describe.for(['en', 'ja'] as const)('in %s', (language) => {
  test.for(runs)('the answers to the cases of %s, step %i, are those of the solution', ([name, number, run]) => {
    const { markdown = '', cases } = readTask(findStage(name), language).steps[number - 1] ?? {};
    const stated = cases?.answers.flatMap((fold) =>
      [...fold.markdown.matchAll(/\*\*(.+?)\*\*/g)].map(([, bold]) => bold),
    );
    expect(stated).toEqual(run(readTable(markdown)).map((verdict) => verdict[language]));
  });
});

test.for(builtInStages)('each set of cases in $name has its answers, equally many in both languages', (stage) => {
  const countAnswers = (language: Language): number[][] =>
    readTask(stage, language).steps.map(({ cases }) =>
      (cases?.answers ?? []).map(({ markdown }) => markdown.split('\n').length),
    );
  expect(countAnswers('ja')).toEqual(countAnswers('en'));
  for (const { heading, markdown, cases } of readTask(stage, 'en').steps)
    expect(cases?.answers.length ?? 0, heading).toBeGreaterThanOrEqual(
      markdown.match(/\*\*(Your|More) cases/g)?.length ?? 0,
    );
});

function readTable(markdown: string): Table {
  const passage = splitAtCases(markdown).find(({ isCases }) => isCases)?.markdown ?? '';
  const [, table = ''] = [...passage.matchAll(/```text\n.*?\n(.*?)\n```/gs)].at(-1) ?? [];
  return table.split('\n').map((row) => row.split(/ {2,}/));
}

const yesOrNo = (isYes: boolean): Verdict => (isYes ? { en: 'Yes.', ja: 'はい。' } : { en: 'No.', ja: 'いいえ。' });

const literally = (value: unknown): Verdict => ({ en: `${JSON.stringify(value)}.`, ja: `${JSON.stringify(value)}。` });

const newTurn = (): Turn<Raft> => new Turn<Raft>(0, () => 0);

/** Returns the entries of a log that is written as in the tasks, such as `[1,2]`. */
const entriesOf = (terms = ''): Entry[] =>
  (JSON.parse(terms) as number[]).map((term) => ({ term, command: { kind: 'no-op' } }));

const follower = (currentTerm: number, log = '[]'): State =>
  bootedState('n1', ['n2', 'n3'], { currentTerm, log: entriesOf(log) });

function leader(term: number, log = '[]'): State {
  const state: State = { ...follower(term, log), role: { kind: 'leader', nextIndex: {}, matchIndex: {} } };
  replication.onElected(state, newTurn());
  return state;
}

// Stage 03

function grants(voter: State, candidateId: string, term: number, log = '[]', turn = newTurn()): boolean {
  const entries = entriesOf(log);
  const end = { lastLogIndex: entries.length, lastLogTerm: entries.at(-1)?.term ?? 0 };
  election.onRequestVote(voter, candidateId, { kind: 'RequestVote', term, candidateId, ...end }, turn);
  return turn.sends.some(({ message }) => message.kind === 'RequestVoteReply' && message.voteGranted);
}

const grantsByLog = (voter?: string, candidate?: string): boolean => grants(follower(4, voter), 'n3', 4, candidate);

function voteOnce(): Verdict[] {
  const voter = bootedState('n2', ['n1', 'n3'], { currentTerm: 5 });
  const first = newTurn();
  grants(voter, 'n1', 5, '[]', first);
  const again = grants(voter, 'n1', 5);

  const restarted = bootedState('n2', ['n1', 'n3'], Object.assign({ currentTerm: 5 }, ...first.saves));
  const afterCrash = grants(restarted, 'n3', 5);

  election.onNewerTerm(restarted, 6, newTurn());
  return [again, afterCrash, grants(restarted, 'n3', 5)].map((isGranted) =>
    isGranted ? { en: 'n2 grants the vote.', ja: '賛成します。' } : { en: 'n2 refuses.', ja: '拒否します。' },
  );
}

function countVotes(): Verdict[] {
  const replies = [
    { from: 'n2', term: 5, voteGranted: false },
    { from: 'n3', term: 5, voteGranted: true },
    { from: 'n4', term: 4, voteGranted: true },
    { from: 'n5', term: 5, voteGranted: true },
  ];
  return replies.map(({ from, ...reply }) => {
    const state = bootedState('n1', ['n2', 'n3', 'n4', 'n5'], { currentTerm: 5, votedFor: 'n1' });
    Object.assign(state, { role: { kind: 'candidate', votes: ['n1', 'n3'] } });
    election.onRequestVoteReply(state, from, { kind: 'RequestVoteReply', ...reply }, newTurn());
    // A third vote wins the election.
    return yesOrNo(state.role.kind === 'leader');
  });
}

// Stage 04

/** Delivers a message of term 4, whose previous entry has term 1. Returns whether the follower accepts it, and its log. */
function append(state: State, fields: Partial<AppendEntries>): { success: boolean; log: number[] } {
  const turn = newTurn();
  const usual = { term: 4, leaderId: 'n2', prevLogIndex: 1, prevLogTerm: 1, entries: [], leaderCommit: 0 };
  replication.onAppendEntries(state, 'n2', { kind: 'AppendEntries', ...usual, ...fields }, turn);

  let log = [...state.log];
  for (const { log: saved } of turn.saves)
    if (saved) log = 'from' in saved ? [...log.slice(0, saved.from), ...saved.items] : [...saved];
  const success = turn.sends.some(({ message }) => message.kind === 'AppendEntriesReply' && message.success);
  return { success, log: log.map(({ term }) => term) };
}

function acceptEntries(table: Table): Verdict[] {
  const message = { prevLogIndex: 2, entries: entriesOf('[4]') };
  return table.slice(1).map(([term, log]) => yesOrNo(append(follower(Number(term), log), message).success));
}

function surviveLateMessages(): Verdict[] {
  const logs = ['[1,1,1]', '[1,2]', '[2]'].map(
    (terms) => append(follower(4, '[1,1,1]'), { entries: entriesOf(terms) }).log,
  );
  const commitIndexAfter = (state: State, terms: string, leaderCommit: number): number => {
    append(state, { entries: entriesOf(terms), leaderCommit });
    return state.commitIndex;
  };
  return [
    ...logs,
    commitIndexAfter(follower(4, '[1]'), '[1]', 3),
    commitIndexAfter(follower(4, '[1]'), '[1,1]', 2),
    commitIndexAfter({ ...follower(4, '[1,1]'), commitIndex: 2 }, '[]', 1),
  ].map(literally);
}

function commit(table: Table): Verdict[] {
  return table.slice(1).map(([, n1, n2, n3]) => {
    const state = leader(3, n1);
    const reply = { kind: 'AppendEntriesReply', term: 3, success: true, matchIndex: entriesOf(n2).length } as const;
    replication.onAppendEntriesReply(state, 'n2', reply, newTurn());
    // The step says that n1 may commit if n2 would refuse n3.
    expect(state.commitIndex > 0).toBe(!grantsByLog(n2, n3));
    return yesOrNo(state.commitIndex > 0);
  });
}

// Stage 05

const noSession: RequestId = { session: null, seq: 0 };

const put = (key: string, value = ''): Write => ({ kind: 'put', key, value, flags: 0 });

/** Returns the answer that `onRequest` sends at once. On a leader, a proposed command gets `index`. */
function request(state: State, client: string, ask: ClientOperation, index = 1): Answer | undefined {
  const turn = newTurn();
  const propose = (): number | null => (state.role.kind === 'leader' ? index : null);
  store.onRequest(state, client, { kind: 'Request', id: noSession, ask }, turn, propose);
  return turn.sends.flatMap(({ message }) => (message.kind === 'Reply' ? message.answer : []))[0];
}

/** Returns the clients that get a reply. */
function apply(state: State, index: number, write: Write, id = noSession, term = state.currentTerm): string[] {
  const turn = newTurn();
  store.apply(state, { term, command: { kind: 'write', id, write } }, index, turn);
  return turn.sends.map(({ to }) => to);
}

function replyToWrites(): Verdict[] {
  const state = leader(2);
  const atOnce = ['Anna', 'Bob'].filter((client, i) => request(state, client, put('x'), 7 + i));
  return [atOnce, apply(state, 6, put('y'), noSession, 1), apply(state, 7, put('x'))].map((clients) =>
    clients.length === 0
      ? { en: 'No client.', ja: '誰にも返しません。' }
      : { en: `Only ${clients}.`, ja: `${clients} だけです。` },
  );
}

function surviveRetries(table: Table): Verdict[] {
  const state = follower(1);
  const changes = table.map(([index, session = '', seq, write = '']) => {
    apply(state, Number(index), put('x', write.at(-1)), { session, seq: Number(seq) });
    return state.kv.machine.changedAt === Number(index);
  });
  return [2, 4, 5].map((index) => yesOrNo(changes[index - 1] === true));
}

function read(): Verdict[] {
  const verdicts: Partial<Record<Answer['kind'] | 'none', Verdict>> = {
    read: { en: '`onRequest` replies with the value.', ja: '`onRequest` が値を返信します。' },
    'not-leader': { en: '`onRequest` replies `not-leader`.', ja: '`onRequest` が `not-leader` を返信します。' },
    none: { en: '`onRequest` only returns.', ja: '`onRequest` は return するだけです。' },
  };
  return [
    request(follower(1), 'Anna', { kind: 'get', key: 'x', mode: 'stale' }),
    request(follower(1), 'Anna', { kind: 'get', key: 'x', mode: 'consistent' }),
    request(leader(1), 'Anna', { kind: 'get', key: 'x', mode: 'consistent' }),
  ].map((answer) => verdicts[answer?.kind ?? 'none'] ?? literally(answer));
}

function listKeys(table: Table): Verdict[] {
  const state = follower(1);
  const listIndex = (): number | undefined => {
    const answer = request(state, 'Anna', { kind: 'list', prefix: 'a/', mode: 'stale' });
    return answer?.kind === 'read' ? answer.index : undefined;
  };
  const run = ([index, text = '']: string[]): Verdict => {
    const [verb, key = ''] = text.split(/[ （]/);
    const removal: Write = verb === 'delete' ? { kind: 'delete', key } : { kind: 'delete-tree', prefix: key };
    const before = listIndex();
    apply(state, Number(index), verb === 'put' ? put(key) : removal);
    const after = listIndex();
    return after === before
      ? { en: `The \`index\` stays ${after}.`, ja: `\`index\` は ${after} のままです。` }
      : { en: `The \`index\` becomes ${after}.`, ja: `\`index\` は ${after} になります。` };
  };
  const workedCase = [
    ['3', 'put a/x'],
    ['4', 'put a/y'],
    ['5', 'delete a/y'],
  ];
  return [...workedCase, ...table].map(run).slice(workedCase.length);
}
