/** Correct: one entry per message, empty heartbeats, steps back one entry at a time, no no-op, one ticking timer, saves everything each time. */
import type { Protocol, World } from '@weekend/protocol';

type Types = { State: any; Message: any; Timer: 'tick'; Durable: any };

export const ownRaft: Protocol<Types> & { inspect(s: any): any } = {
  start(me, peers, saved: any, world) {
    world.setTimer('tick', 25, 35);
    const disk = saved.all ?? { term: 0, vote: null, log: [{ term: 0 }] };
    return {
      me,
      peers: [...peers],
      ...disk,
      role: 'F',
      ticks: patience(world),
      commit: 0,
      votes: {},
      next: {},
      match: {},
      kv: {},
      done: {},
      clients: {},
    };
  },
  onTimer(s, _timer, world) {
    world.setTimer('tick', 25, 35);
    if (--s.ticks > 0) return;
    if (s.role === 'L') return void heartbeat(s, world);
    Object.assign(s, { term: s.term + 1, vote: s.me, role: 'C', votes: { [s.me]: true }, ticks: patience(world) });
    persist(s, world);
    for (const p of s.peers) world.send(p, { kind: 'RV', term: s.term, n: s.log.length, t: s.log.at(-1).term });
  },
  onMessage(s, from, m, world) {
    if (m.kind === 'Request') {
      if (s.role !== 'L') return void world.send(from, { kind: 'NotLeader', seq: m.seq });
      const done = s.done[m.client];
      if (done?.seq === m.seq) return void world.send(from, done);
      s.clients[m.client] = from;
      s.log.push({ term: s.term, request: m });
      persist(s, world);
      for (const p of s.peers) if (s.next[p] === s.log.length - 1) send(s, p, true, world);
      return;
    }
    if (m.term > s.term) {
      if (s.role === 'L') s.ticks = patience(world);
      Object.assign(s, { term: m.term, vote: null, role: 'F', clients: {} });
      persist(s, world);
    }
    if (m.term < s.term) return void (m.kind === 'AE' && world.send(from, { kind: 'No', term: s.term, prev: -1 }));
    if (m.kind === 'RV') {
      const t = s.log.at(-1).term;
      if ((s.vote ?? from) !== from || m.t < t || (m.t === t && m.n < s.log.length)) return;
      s.vote = from;
      s.ticks = patience(world);
      persist(s, world);
      world.send(from, { kind: 'Yes', term: s.term });
    } else if (m.kind === 'Yes' && s.role === 'C') {
      s.votes[from] = true;
      if (Object.keys(s.votes).length * 2 <= s.peers.length + 1) return;
      s.role = 'L';
      for (const p of s.peers) [s.next[p], s.match[p]] = [s.log.length, 0];
      heartbeat(s, world);
    } else if (m.kind === 'AE') {
      s.role = 'F';
      s.ticks = patience(world);
      if (s.log[m.prev]?.term !== m.prevTerm) return void world.send(from, { kind: 'No', term: s.term, prev: m.prev });
      if (m.entry && s.log[m.prev + 1]?.term !== m.entry.term) {
        s.log.splice(m.prev + 1, Infinity, m.entry);
        persist(s, world);
      }
      const match = m.prev + (m.entry ? 1 : 0);
      apply(s, Math.min(m.commit, match), world);
      world.send(from, { kind: 'Ok', term: s.term, match, wasEmpty: !m.entry });
    } else if (m.kind === 'No' && s.role === 'L' && m.prev === s.next[from] - 1 && m.prev > s.match[from]) {
      s.next[from]--;
      send(s, from, false, world);
    } else if (m.kind === 'Ok' && s.role === 'L') {
      const isNew = m.match > s.match[from];
      if (isNew) [s.match[from], s.next[from]] = [m.match, m.match + 1];
      if ((isNew || m.wasEmpty) && s.next[from] < s.log.length) send(s, from, true, world);
      const sorted = [s.log.length - 1, ...s.peers.map((p: string) => s.match[p])].sort((a, b) => b - a);
      const n = sorted[Math.floor(sorted.length / 2)];
      if (s.log[n].term === s.term) apply(s, n, world);
    }
  },
  inspect(s) {
    const log = s.log.slice(1).map((e: any) => e.request);
    return { term: s.term, isLeader: s.role === 'L', log, committed: log.slice(0, s.commit) };
  },
};

const patience = (world: World<Types>) => world.choose([8, 9, 10, 11, 12, 13, 14, 15]);
const persist = (s: any, world: World<Types>) => world.save({ all: { term: s.term, vote: s.vote, log: s.log } });

function heartbeat(s: any, world: World<Types>) {
  s.ticks = 3;
  for (const p of s.peers) send(s, p, false, world);
}

function send(s: any, p: string, withEntry: boolean, world: World<Types>) {
  const prev = s.next[p] - 1;
  world.send(p, {
    kind: 'AE',
    term: s.term,
    prev,
    prevTerm: s.log[prev].term,
    entry: withEntry ? s.log[prev + 1] : null,
    commit: s.commit,
  });
}

function apply(s: any, upTo: number, world: World<Types>) {
  while (s.commit < upTo) {
    const { client, seq, op, key, value } = s.log[++s.commit].request;
    if (seq > (s.done[client]?.seq ?? 0)) {
      if (op !== 'get') s.kv[key] = (op === 'append' ? (s.kv[key] ?? '') : '') + value;
      s.done[client] = op === 'get' ? { kind: 'Value', seq, value: s.kv[key] ?? null } : { kind: 'Done', seq };
    }
    if (s.clients[client]) world.send(s.clients[client], s.done[client]);
  }
}
