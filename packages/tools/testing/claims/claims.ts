/** For each sentence with which an experiment or a scenario reports success: a wrong file that makes it false. */
import type { en } from '@weekend/messages/en';
import type { WrongFile } from './wrong-file.ts';

type Claim = keyof typeof en;

/** `failure` shows that the check of these claims has ended the run, and not an earlier one. */
type Row = [claims: Claim[], file: WrongFile, failure: string];

/** The rows of each command. */
// biome-ignore format: one row per line
export const rowsByCommand: Record<string, Row[]> = {
  'try log-store': [
    [['try-power'], ['06', 'log-store', { ', { sync: true });\n    }': ');\n    }' }], 'forgets its vote'],
    [['try-power-speed'], ['06', 'main-path', { 'waiting.splice(0)': 'waiting.splice(0).slice(-1)' }], 'lost 99 of them'],
  ],
  'try snapshots': [
    [['try-catch-up-shortened'], ['07', 'mutants/content/never-takes-a-snapshot'], 'n1 has no snapshot'],
    [['try-catch-up-shortened'], ['07', 'mutants/compaction/keeps-the-log'], 'its log still holds'],
    [['try-catch-up-sent'], ['07', 'mutants/install/sends-nothing'], 'n3 has no snapshot'],
    [['try-catch-up-done'], ['07', 'mutants/compaction/drops-later-entries'], 'does not have the data'],
    [['try-catch-up-done'], ['07', 'mutants/restart/starts-without-data'], 'with 0 of 50 keys'],
    [['try-catch-up-done'], ['07', 'mutants/compaction/saves-nothing'], 'with 0 of 50 keys'],
    [['try-catch-up-done'], ['07', 'snapshots', { 'machineOf(snapshot.chunks)': 'machineOf(snapshot.chunks.slice(0, -1))' }], 'its whole snapshot'],
  ],
  'try membership': [
    [['try-changes-safe'], ['08', 'mutants/own-term-first/does-not-wait-for-its-term'], 'does not survive a dangerous run'],
    [['try-changes-safe'], ['08', 'mutants/majority-of-voters/sorts-numbers-as-text'], 'committed entry 10'],
  ],
  'try coordinates': [
    [['try-map-done'], ['10', 'coordinates', { '(time - estimate)': '(estimate - time)' }], 'Check the sign of the force'],
    [['try-map-done'], ['10', 'mutants/latency-filter/no-filter'], 'above 8 %'],
    // This file is wrong only in the first experiment, in which each member pings fewer than 15 others.
    [['try-map-done'], ['10', 'coordinates', { '(time - estimate)': '(time - estimate) * (Object.keys(state.latencies).length < 15 ? 0.001 : 1)' }], 'above 8 %'],
  ],
  'try secret-sharing': [
    [['try-picture-hidden'], ['11', 'mutants/perfect-secrecy/one-polynomial-for-all-bytes'], 'reveal the picture'],
    [['try-picture-hidden'], ['11', 'mutants/perfect-secrecy/seven-random-bits'], 'reveal the picture'],
    [['try-picture-hidden'], ['11', 'mutants/split-and-combine/degree-one-too-high'], 'do not recover'],
  ],
  'try scheduling': [
    [['try-packing-done'], ['12', 'scheduling', { '10 ** freeMemory': '1' }], 'needs more machines'],
    [['try-sharing-done'], ['12', 'scheduling', { 'machine && scheduling.fits(machine, task)': 'machine' }], 'overload no'],
    [['try-sharing-done'], ['12', 'scheduling', { '= task.memory;': '= 0;' }], 'overload no'],
    [['try-sharing-done'], ['12', 'scheduling', { 'machine.freeMemory += task.memory;': '' }], 'not completely free'],
  ],
  'cluster scenario steady': [
    [['scenario-event-leads'], ['03', 'election', { '> nodes / 2': '> nodes' }], 'all nodes to agree on a leader'],
    [['scenario-event-rest'], ['04', 'mutants/follower-commits/follower-never-commits'], 'to commit the same log'],
    [['and-linearizable'], ['05', 'main-path', { "=== 'put')": "=== 'put' && write.key > 'p')" }], 'not linearizable'],
    [['and-linearizable'], ['05', 'main-path', { "write.kind === 'delete'": 'false' }], 'delete own/'],
    [['scenario-event-same-values'], ['05', 'main-path', { "write.kind === 'delete'": "write.kind === 'delete' && state.role.kind === 'leader'" }], 'own/c'],
    [['scenario-event-same-values'], ['05', 'main-path', { '= sorted.find(state.kv': "= state.role.kind === 'leader' && sorted.find(state.kv" }], 'the same value'],
  ],
  'cluster scenario leader-down': [
    [['scenario-event-rose', 'rose-in-time'], ['03', 'mutants/majority/waits-for-everybody'], 'the remaining nodes to agree'],
    [['scenario-event-served'], ['04', 'mutants/commits-by-majority/waits-for-everybody'], 'requests to succeed after'],
  ],
  'cluster scenario partition': [
    [['scenario-event-other-side', 'rose-among'], ['03', 'mutants/majority/waits-for-everybody'], 'Expected a leader with'],
  ],
  'cluster scenario rolling-restart': [
    [['scenario-event-restarted', 'all-restarted'], ['03', 'mutants/majority/waits-for-everybody'], 'all nodes except'],
    [['all-restarted'], ['06', 'main-path', { 'next += 1;': 'next += 2;' }], 'is damaged or missing'],
    [['all-restarted'], ['06', 'main-path', { '      saved,\n': '      saved: {},\n' }], 'requests to succeed without'],
  ],
  'cluster scenario snapshot-transfer': [
    [['snapshot-log-shortened', 'snapshot-taken'], ['07', 'mutants/compaction/keeps-the-log'], 'its log still holds'],
    [['snapshot-received'], ['07', 'mutants/chunks/sends-the-first-part-only'], 'has not installed one'],
    [['snapshot-values-found', 'snapshot-transferred'], ['07', 'mutants/restart/reads-the-first-part'], 'the value of large/d'],
  ],
  'cluster scenario rolling-replacement': [
    [['member-removed'], ['08', 'membership', { "message.change === 'remove'": 'false' }], 'has committed the removal'],
    [['member-learner'], ['08', 'mutants/learners-first/adds-voters'], 'to join as a learner'],
    [['member-voter', 'all-replaced'], ['08', 'mutants/learners-first/never-promotes'], 'has not become a voter'],
    // The second edit keeps a late heartbeat from deposing the removed leader.
    [['member-new-leader'], ['08', 'membership', { '!members.voters.includes(state.me)': 'false', 'me)) return true;': 'me)) return members.voters.length === 3;' }], 'have not elected a new leader'],
  ],
  'cluster scenario vault': [
    [['vault-unsealed'], ['11', 'mutants/split-and-combine/degree-one-too-high'], 'Vault stays sealed'],
    [['vault-wrote', 'vault-continued'], ['05', 'kv-store', { 'sorted.put(pairs, {': "if (!key.endsWith('/13')) sorted.put(pairs, {" }], 'secret/13 to Vault failed'],
    [['vault-gossip'], ['09', 'main-path', { 'status: kind,': "status: 'alive'," }], 'as failed within'],
  ],
  'gossip scenario join': [
    [['gossip-expects-event-in'], ['09', 'main-path', { 'state.events.push(event);': 'return;' }], 'Expected: the event of s1'],
    [['gossip-expects-event-out'], ['09', 'mutants/events-and-leave/keeps-events-to-itself'], 'arrives at all members.'],
    [['gossip-expects-left'], ['09', 'mutants/events-and-leave/leaves-without-a-word'], 'list it as left.'],
  ],
  'gossip scenario crash': [
    [['gossip-expects-dead'], ['09', 'main-path', { 'status: kind,': "status: 'alive'," }], 'lists s3 as dead.'],
    [['gossip-expects-detected'], ['09', 'mutants/ping-and-ack/never-suspects'], 'is left to report it.'],
  ],
  'gossip scenario pause': [
    [['gossip-expects-ack'], ['09', 'main-path', { "world.send(from, { kind: 'ack', sequence });": '' }], 'with an ack.'],
    [['gossip-expects-refuted'], ['09', 'mutants/dissemination/refutes-in-silence'], 'list it as alive.'],
  ],
};

/** The sentences without a row, by the reason. */
// biome-ignore format: one reason per line
export const withoutRow: Record<string, Claim[]> = {
  'names an action': [
    'scenario-event-kill', 'scenario-event-kill-some', 'scenario-event-start', 'scenario-event-cut', 'scenario-event-heal',
    'scenario-event-clients', 'scenario-event-late-leader', 'member-leader-leaves', 'gossip-kills', 'gossip-pauses', 'gossip-resumes',
  ],
  'depends on timing, so the test beside the scenario uses fake observations': ['scenario-event-after', 'scenario-event-refusal', 'nobody-led-or-wrote'],
  'needs a cluster with only an election: see `scenarios.system.test.ts`': ['nobody-led', 'scenario-event-leaderless'],
  'has the check of `scenario-event-leads`, and a wrong file fails there first': ['scenario-event-follows', 'scenario-event-stood-before'],
  'is the work of the provided code, of Serf or of Vault': ['gossip-expects-joined', 'gossip-expects-suspected', 'vault-started', 'vault-stored'],
  'has its wrong file in `vault.system.test.ts`': ['vault-restored'],
};
