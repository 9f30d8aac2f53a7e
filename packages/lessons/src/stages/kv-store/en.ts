/** The English texts of stage 05: what each scene shows, and what each rule prevents. */

export const en = {
  scenes: {
    'stale-reads': {
      before: 'A client sends `put x=A` to the leader, but no node has the key afterwards.',
      after: 'A client sends `put x=A` to the leader. All three nodes apply the entry, and have the same data.',
      matters: '`apply` is deterministic, so the same entries in the same order give all nodes the same data.',
    },
    'answered-when-applied': {
      before: 'The leader applies `put x=A`, but the client gets no reply.',
      after: 'The leader applies `put x=A`, and replies that the write succeeded.',
      matters: 'Without a reply, the client cannot know that its write is safe.',
    },
    'exactly-once': {
      before: 'A second copy of `put x=A` arrives after `put x=B`. It sets x back to A, so the newer value is lost.',
      goal: 'A second copy of `put x=A` arrives after `put x=B`, and x stays B.',
      after:
        'A second copy of `put x=A` arrives after `put x=B`. Its `seq` 1 is not above the last one, 2, so x stays B.',
      matters: 'A client repeats a request if it gets no reply. The copy must not overwrite a newer value.',
    },
    'new-leader-reads': {
      before:
        'The new leader n2 has committed `x=B`. The disconnected leader n1 still answers a read with the old value.',
      after: 'The new leader n2 has committed `x=B`. The disconnected leader n1 lets a read wait.',
      matters: 'A disconnected leader cannot see that it was replaced, so its own copy may be outdated.',
    },
    'leadership-lost': {
      before: 'The new leader replaces the entry of `put x=B` on n1. n1 still replies that this write succeeded.',
      goal: 'n1 steps down while `put x=A` waits, and replies to the client.',
      after: 'n1 steps down while `put x=A` waits. It replies that the result is unknown.',
      matters: 'A client relies on its reply, so the reply must promise only what is certain.',
    },
  },
  prevents: {
    'answered-when-applied':
      'A client acts on the reply to its write. An early or wrong reply can report a write that never happens, or deny one that does.',
    'exactly-once':
      'A client repeats a write when it gets no reply. Unless the write takes effect exactly once, and each copy gets its result, a value can be lost or a reply can be wrong.',
    'same-state-machine':
      'Any node can become the leader. If the same log gives the nodes different data, a new leader returns other values than the old one.',
    'new-leader-reads':
      'A read must return the newest value that a client has written. If the leader replies too early, or its store is wrong, the read can return another value.',
    'leadership-lost':
      'The next leader may commit or replace the entries that clients wait for. A reply that promises too much, or a second reply, can give a client a wrong result.',
    'confirmed-reads':
      'A disconnected leader does not know about newer writes. Unless a majority confirms it, it can return an old value.',
  },
};
