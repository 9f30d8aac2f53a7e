/** The scenes of stage 09. */
import { type Gossip, gossipNode, type Membership, type State, type Status } from '@weekend/gossip';
import type { Address, Millis, Protocol } from '@weekend/protocol';
import { type Options, type Simulation, simulate } from '@weekend/simulator';
import { makeFilm } from '@weekend/trace-view/film';
import type { Picture, Scenes } from '../../scenes/scene.ts';
import { tableRun } from '../../scenes/table-run.ts';

type Members = Simulation<Gossip>;

/** Ends a run in which the members never stop replying to each other. */
const maxSteps = 2_000;

/** Starts members that know each other. `stages` has the file of each member. */
function start(stages: readonly Membership[], afterTurn?: Options<Gossip>['afterTurn']): Members {
  const nodes = Object.fromEntries(stages.map((stage, i) => [`n${i + 1}`, knowingAll(gossipNode(stage))]));
  return simulate<Gossip>({ seed: 1, nodes, record: true, ...(afterTurn && { afterTurn }) });
}

const knowingAll = (node: Protocol<Gossip>): Protocol<Gossip> => ({
  ...node,
  start(me, peers, saved, world) {
    const state = node.start(me, [], saved, world);
    for (const peer of peers) state.members[peer] = { status: 'alive', incarnation: 1, accusers: [] };
    // An exchange of full lists would hide what a scene shows.
    world.clearTimer('push-pull');
    return state;
  },
});

const copies = (stage: Membership, count: number): Membership[] => Array(count).fill(stage);

function run(members: Members, time: Millis, when = (): boolean => false): void {
  members.run({ until: members.now + time, steps: maxSteps, when });
  if (members.failure) throw members.failure.error;
}

const statusOf = (members: Members, node: Address, member: Address): Status | undefined =>
  members.state(node)?.members[member]?.status;

/** Returns what each running member knows about the named members. */
function rowsOf(members: Members, ...named: Address[]): string[][] {
  const entries = ({ members: known }: State): string[] =>
    named.map((name) => `${known[name]?.status}@${known[name]?.incarnation}`);
  const states = members.nodes.flatMap((node) => members.state(node) ?? []);
  return [['', ...named.map((name) => `members.${name}`)], ...states.map((state) => [state.me, ...entries(state)])];
}

/** Films the first probe of n3 by n1. The probes of the other members are left out. */
function filmProbes({ trace }: Members, isSuspected: boolean): Picture {
  const own = new Set<number>();
  let isOwn = false;
  for (const event of trace) {
    if (event.kind === 'timer' || event.kind === 'deliver')
      isOwn = event.kind === 'timer' ? event.node === 'n1' : own.has(event.id);
    if (event.kind === 'send' && isOwn) own.add(event.id);
  }
  const timers = trace.flatMap((event, i) => (event.kind === 'timer' && event.node === 'n1' ? { ...event, i } : []));
  const ping = trace.findIndex((event) => event.kind === 'send' && own.has(event.id) && event.to === 'n3');
  const [timeout, next = timeout] = timers.filter(({ i }) => i > ping);
  const shown = trace.slice(0, (next?.i ?? trace.length) + Number(isSuspected));
  const shot = {
    starts: [timers.findLast(({ i }) => i < ping)?.i ?? 0, timeout?.i ?? Infinity],
    turn: timeout?.i ?? Infinity,
    facts: ['n3'],
  };
  return { kind: 'film', film: makeFilm(shown, { ...shot, shows: ({ id }) => own.has(id) }) };
}

/** Delivers an update about n3 to n1. */
function reportToFirst(members: Members, kind: Status): void {
  const updates = [{ kind, member: 'n3', incarnation: 1, from: 'n2' }];
  members.deliver(members.inject('n2', 'n1', { kind: 'gossip', updates }));
}

export const scenes: Scenes<Membership> = {
  'ping-and-ack': {
    begins: ['onPing', 'onProbe', 'onAck'],
    play(stage) {
      const members = start(copies(stage, 3));
      const isNoticed = (): boolean => statusOf(members, 'n1', 'n3') !== 'alive';
      members.crash('n3');
      run(members, 10_000, isNoticed);
      const outcomes = { before: !isNoticed(), after: statusOf(members, 'n1', 'n2') === 'alive' };
      return tableRun(outcomes, rowsOf(members, 'n1', 'n2', 'n3'));
    },
  },
  'indirect-ping': {
    begins: ['onProbeTimeout', 'onIndirectPing'],
    play(stage) {
      const members = start(copies({ ...stage, selectUpdates: () => [] }, 3));
      const isSuspected = (): boolean => statusOf(members, 'n1', 'n3') !== 'alive';
      members.cut('n1', 'n3');
      run(members, 10_000, isSuspected);
      return tableRun({ before: isSuspected(), after: true }, filmProbes(members, isSuspected()));
    },
  },
  'round-robin': {
    play(stage) {
      const targets: Address[] = [];
      const members = start(copies(stage, 6), (node, _, { sends }) => {
        if (node === 'n1') targets.push(...sends.filter(({ message }) => message.kind === 'ping').map(({ to }) => to));
        return undefined;
      });
      run(members, 10_000, () => targets.length >= 5);
      const missed = members.nodes.slice(1).filter((node) => !targets.includes(node));
      const rows = [
        ['', ...targets.map((_, i) => `${i + 1} s`)],
        ['n1 → ping', ...targets],
      ];
      const outcomes = { after: missed.length === 0, before: targets.length === 5 };
      return tableRun(outcomes, rows, { missed: missed.join(', ') });
    },
  },
  precedence: {
    begins: ['onUpdate'],
    play(stage) {
      const members = start(copies(stage, 3));
      members.crash('n3');
      reportToFirst(members, 'dead');
      const first = statusOf(members, 'n1', 'n3');
      reportToFirst(members, 'alive');
      const second = statusOf(members, 'n1', 'n3');
      const rows = [
        ['update', 'members.n3'],
        ['dead@1', `${first}`],
        ['alive@1', `${second}`],
      ];
      return tableRun({ before: first === 'alive', after: second === 'dead' }, rows);
    },
  },
  refutation: {
    play(stage, _, reference) {
      // Spreading is the next step, so n1 adds its own entry to each message.
      const selectUpdates: Membership['selectUpdates'] = ({ me, members }) => {
        const { status: kind = 'alive', incarnation = 1 } = members[me] ?? {};
        return [{ kind, member: me, incarnation, from: me }];
      };
      const members = start([{ ...stage, selectUpdates }, reference, reference]);
      const statusAtN2 = (): Status | undefined => statusOf(members, 'n2', 'n1');
      members.pause('n1');
      run(members, 10_000, () => statusAtN2() === 'suspect');
      members.resume('n1');
      run(members, 10_000, () => statusAtN2() !== 'suspect');
      return tableRun({ before: statusAtN2() === 'dead', after: statusAtN2() === 'alive' }, rowsOf(members, 'n1'));
    },
  },
  dissemination: {
    begins: ['selectUpdates'],
    play(stage) {
      const members = start(copies(stage, 6));
      const informed = (): number => members.nodes.filter((node) => statusOf(members, node, 'n3') === 'left').length;
      members.crash('n3');
      reportToFirst(members, 'left');
      run(members, 6_000, () => informed() === 5);
      const seconds = (members.now / 1000).toFixed(1);
      return tableRun({ before: informed() === 1, after: informed() === 5 }, rowsOf(members, 'n3'), { seconds });
    },
  },
  'events-and-leave': {
    begins: ['onEvent', 'onLeave'],
    play(stage) {
      const members = start(copies(stage, 3));
      members.inject('client', 'n1', { kind: 'send-event', name: 'deploy', payload: '' });
      members.inject('client', 'n1', { kind: 'leave' });
      run(members, 100);
      members.crash('n1');
      run(members, 4_000);
      const [events, status] = [members.state('n2')?.events.length, statusOf(members, 'n2', 'n1')];
      const outcomes = { before: events === 0 && status !== 'left', after: events === 1 && status === 'left' };
      return tableRun(outcomes, rowsOf(members, 'n1'));
    },
  },
};
