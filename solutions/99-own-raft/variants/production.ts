/** Correct: no-op, PreVote with leader stickiness, CheckQuorum, ReadIndex, forwarding to the leader, whole suffixes, timeouts of 500 to 1000 ms. */
import type { Protocol, World } from '@weekend/protocol';

type Types = { State: any; Message: any; Timer: 'timeout' | 'beat'; Durable: any };
type W = World<Types>;

export const ownRaft: Protocol<Types> & { inspect(s: any): any } = {
  start(me, peers, saved: any, world) {
    world.setTimer('timeout', 500, 1000);
    const { term = 0, vote = null, log = [] } = saved;
    return {
      me,
      peers: [...peers],
      term,
      vote,
      log,
      role: 'follower',
      leader: null,
      heardAt: 0,
      votes: [],
      commit: 0,
      kv: {},
      seqs: {},
      writes: [],
      reads: [],
      round: 0,
      progress: {},
    };
  },
  onTimer(s, timer, world) {
    if (timer === 'beat') return void (s.role === 'leader' && broadcast(s, world));
    world.setTimer('timeout', 500, 1000);
    if (s.role === 'leader') {
      if (!quorum(s, (p) => p.active)) stepDown(s, world);
      for (const p of s.peers) s.progress[p].active = false;
    } else campaign(s, 'PreVote', s.term + 1, world);
  },
  onMessage(s, from, m, world) {
    if (m.kind === 'Request') return void serve(s, from, m, true, world);
    if (m.kind === 'Forward') return void serve(s, m.origin, m.request, false, world);
    const lastTerm = s.log.at(-1)?.term ?? 0;
    const fresh = m.lastTerm > lastTerm || (m.lastTerm === lastTerm && m.length >= s.log.length);
    if (m.kind === 'PreVote') {
      const sticky = s.role === 'leader' || (s.leader !== null && world.now - s.heardAt < 500);
      if (m.term > s.term && fresh && !sticky) world.send(from, { kind: 'PreYes', term: m.term });
      else world.send(from, { kind: 'Term', term: s.term });
      return;
    }
    if (m.kind === 'PreYes') {
      if (s.role !== 'PreVote' || m.term !== s.term + 1 || !count(s, from)) return;
      [s.term, s.vote] = [m.term, s.me];
      world.save({ term: s.term, vote: s.vote });
      world.setTimer('timeout', 500, 1000);
      return void campaign(s, 'Vote', s.term, world);
    }
    if (m.term > s.term) {
      stepDown(s, world);
      [s.term, s.vote] = [m.term, null];
      world.save({ term: s.term, vote: null });
    }
    if (m.term < s.term) return void (m.kind !== 'Term' && world.send(from, { kind: 'Term', term: s.term }));
    if (m.kind === 'Vote' && fresh && (s.vote ?? from) === from) {
      s.vote = from;
      world.save({ vote: from });
      world.setTimer('timeout', 500, 1000);
      world.send(from, { kind: 'Yes', term: s.term });
    } else if (m.kind === 'Yes' && s.role === 'Vote' && count(s, from)) {
      [s.role, s.leader] = ['leader', s.me];
      for (const p of s.peers) s.progress[p] = { next: s.log.length, match: 0, round: 0, active: true };
      append(s, null, world);
    } else if (m.kind === 'Append') {
      Object.assign(s, { role: 'follower', leader: from, heardAt: world.now });
      world.setTimer('timeout', 500, 1000);
      const ack = { kind: 'Ack', term: s.term, round: m.round };
      if (m.prev > 0 && s.log[m.prev - 1]?.term !== m.prevTerm) {
        const back =
          m.prev > s.log.length ? s.log.length : s.log.findIndex((e: any) => e.term === s.log[m.prev - 1].term);
        return void world.send(from, { ...ack, back });
      }
      const i = m.entries.findIndex((e: any, j: number) => s.log[m.prev + j]?.term !== e.term);
      if (i >= 0) {
        s.log.splice(m.prev + i, Infinity, ...m.entries.slice(i));
        world.save({ log: { from: m.prev + i, items: m.entries.slice(i) } });
      }
      apply(s, Math.min(m.commit, m.prev + m.entries.length), world);
      world.send(from, { ...ack, match: m.prev + m.entries.length });
    } else if (m.kind === 'Ack' && s.role === 'leader') {
      const p = s.progress[from];
      p.active = true;
      p.round = Math.max(p.round, m.round);
      if (m.back === undefined) p.match = Math.max(p.match, m.match);
      else if (m.back < p.next) {
        p.next = Math.max(m.back, p.match);
        replicate(s, from, world);
      }
      for (let n = s.log.length; n > s.commit && s.log[n - 1].term === s.term; n--)
        if (quorum(s, (q) => q.match >= n)) apply(s, n, world);
      if (s.log[s.commit - 1]?.term !== s.term) return;
      s.reads = s.reads.filter((r: any) => {
        if (!quorum(s, (q) => q.round >= r.round)) return true;
        world.send(r.to, { kind: 'Value', seq: r.seq, value: s.kv[r.key] ?? null });
        return false;
      });
    }
  },
  inspect(s) {
    const requests = (entries: any[]) => entries.map((e) => e.request).filter(Boolean);
    return {
      term: s.term,
      isLeader: s.role === 'leader',
      log: requests(s.log),
      committed: requests(s.log.slice(0, s.commit)),
    };
  },
};

const quorum = (s: any, has: (p: any) => boolean) =>
  2 * (1 + s.peers.filter((p: string) => has(s.progress[p])).length) > s.peers.length + 1;

function count(s: any, from: string) {
  if (!s.votes.includes(from)) s.votes.push(from);
  return 2 * s.votes.length > s.peers.length + 1;
}

function campaign(s: any, kind: string, term: number, world: W) {
  Object.assign(s, { role: kind, votes: [s.me], leader: null });
  for (const p of s.peers) world.send(p, { kind, term, length: s.log.length, lastTerm: s.log.at(-1)?.term ?? 0 });
}

/** Says NotLeader although the write may still be committed. */
function stepDown(s: any, world: W) {
  for (const { to, seq } of [...s.writes, ...s.reads]) world.send(to, { kind: 'NotLeader', seq });
  Object.assign(s, { role: 'follower', leader: null, writes: [], reads: [] });
}

function serve(s: any, to: string, request: any, mayForward: boolean, world: W) {
  const { seq, key } = request;
  if (s.role !== 'leader') {
    if (mayForward && s.leader) world.send(s.leader, { kind: 'Forward', origin: to, request });
    else world.send(to, { kind: 'NotLeader', seq });
  } else if (request.op === 'get') {
    s.reads.push({ to, seq, key, round: ++s.round });
    broadcast(s, world);
  } else {
    s.writes.push({ to, seq, index: s.log.length + 1 });
    append(s, request, world);
  }
}

function append(s: any, request: any, world: W) {
  world.save({ log: { from: s.log.length, items: [{ term: s.term, request }] } });
  s.log.push({ term: s.term, request });
  broadcast(s, world);
}

function broadcast(s: any, world: W) {
  for (const p of s.peers) replicate(s, p, world);
  world.setTimer('beat', 100);
}

function replicate(s: any, to: string, world: W) {
  const prev = s.progress[to].next;
  world.send(to, {
    kind: 'Append',
    term: s.term,
    prev,
    prevTerm: s.log[prev - 1]?.term ?? 0,
    entries: s.log.slice(prev),
    commit: s.commit,
    round: s.round,
  });
  s.progress[to].next = s.log.length;
}

function apply(s: any, upTo: number, world: W) {
  while (s.commit < upTo) {
    const r = s.log[s.commit++].request;
    if (r && r.seq > (s.seqs[r.client] ?? 0)) {
      s.seqs[r.client] = r.seq;
      s.kv[r.key] = (r.op === 'append' ? (s.kv[r.key] ?? '') : '') + r.value;
    }
    if (s.writes[0]?.index !== s.commit) continue;
    const { to, seq } = s.writes.shift();
    world.send(to, { kind: 'Done', seq });
  }
}
