/** The endings of stages 03 and 05 on the playground's simulation: start five nodes, and kill the leader. */
import { effect, type Signal, signal } from '@preact/signals';
import type { Answer } from '@weekend/raft';
import type { UserAction } from '../../../run/index.ts';
import { act, close, open, play, scene, select, speed, told } from '../playground/model.ts';

const endings = {
  /** Only the election is the student's code. */
  election: { phases: ['start', 'kill', 'done'], query: { who: 'mrr' } },
  store: { phases: ['start', 'put', 'kill', 'get', 'done'], query: {} },
} as const;

export type Ending = keyof typeof endings;
type Phase = (typeof endings)[Ending]['phases'][number];

export interface Progress {
  /** The action that the student can take next, or that is under way. */
  phase: Phase;
  /** While an action is under way: the event and the simulated time at which it began. */
  waitsSince?: { index: number; at: number };
  /** Why the action has failed: nothing happened in time, or the reply was wrong. */
  failure?: 'timeout' | Answer;
  killed?: string;
}

export const key = 'city';
export const value: Signal<string> = signal('Kyoto');
export const progress: Signal<Progress> = signal({ phase: 'start' });

/** In simulated milliseconds. A correct cluster needs less than one second. */
const timeoutMs = 5000;

export const currentLeader = (): string | undefined =>
  scene.value?.view.nodes.filter(({ role }) => role === 'leader').sort((a, b) => b.term - a.term)[0]?.address;

/** Opens a new cluster. Returns a function that closes it. */
export function openScenario(ending: Ending): () => void {
  progress.value = { phase: 'start' };
  const speedBefore = speed.peek();
  speed.value = 0.2;
  void open(new URLSearchParams({ nodes: '5', seed: '1', ...endings[ending].query }));
  const stop = effect(() => checkProgress(endings[ending].phases));
  return () => {
    stop();
    close();
    speed.value = speedBefore;
  };
}

/** Takes the action of the current phase, and runs the cluster until it has a result. */
export async function takeAction(): Promise<void> {
  const { phase } = progress.peek();
  const node = currentLeader() ?? 'n1';
  const actions: Partial<Record<Phase, UserAction>> = {
    put: { kind: 'ask', node, ask: { kind: 'put', key, value: value.peek(), flags: 0 } },
    kill: { kind: 'crash', node },
    get: { kind: 'ask', node, ask: { kind: 'get', key, mode: 'consistent' } },
  };
  const waitsSince = { index: scene.peek()?.index ?? 0, at: scene.peek()?.view.at ?? 0 };
  progress.value = { ...progress.peek(), waitsSince, ...(phase === 'kill' && { killed: node }) };
  if (actions[phase]) await act(actions[phase]);
  play(true);
}

function checkProgress(phases: readonly Phase[]): void {
  const { waitsSince, ...rest } = progress.value;
  const result = waitsSince && resultOf(rest, waitsSince);
  if (!result) return;
  const next = phases[phases.indexOf(rest.phase) + 1] ?? 'done';
  progress.value = result === 'passed' ? { ...rest, phase: next } : { ...rest, failure: result };
  play(false);
  void select(currentLeader() ?? 'n1');
}

function resultOf({ phase, killed }: Progress, since: { index: number; at: number }): 'passed' | Progress['failure'] {
  const { nodes = [], at = 0 } = scene.value?.view ?? {};
  const leader = currentLeader();
  const hasStableLeader = nodes.every((node) => node.condition === 'down' || (leader && node.leader === leader));
  if ((phase === 'start' || phase === 'kill') && leader && leader !== killed && hasStableLeader) return 'passed';
  const answer = told.value.find(({ index, reply }) => reply && index > since.index)?.reply?.answer;
  if (!answer) return at - since.at > timeoutMs ? 'timeout' : undefined;
  const isRead = answer.kind === 'read' && answer.pairs[0]?.value === value.peek();
  return (phase === 'get' ? isRead : answer.kind === 'written') ? 'passed' : answer;
}
