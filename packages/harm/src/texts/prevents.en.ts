/** What each rule prevents, by stage and milestone, in English. The sentences of stages 03 to 05 are in `en.ts`. */

export const preventsEn = {
  concurrency: {
    'one-after-another':
      'Tasks that depend on each other go wrong if they overlap, and independent ones waste time if they wait.',
    'at-most': 'Without a limit, a thousand tasks at once use up the connections or the memory.',
    'long-loop': 'While a loop blocks the thread, a server replies to no request and sends no heartbeat.',
    future: 'If a result can change or be missed, two readers act on different values, or one waits forever.',
    'lost-update': 'Two callers that read the same old value overwrite each other, and one update is lost.',
    mutex: 'If two callers hold the lock, updates are lost, and an unfair lock lets one caller wait forever.',
    channel: 'A channel that loses or reorders values makes its receiver skip work or do it in the wrong order.',
    'two-locks': 'Two transfers that each hold one lock and wait for the other never finish.',
    workers: 'If the workers’ ranges overlap or leave a gap, the total is wrong.',
    'shared-counter': 'Two threads that read and write the same memory separately lose each other’s updates.',
    amdahl: 'An estimate that ignores the serial part promises a speed-up that no number of workers can reach.',
  },
  consistency: {
    'newest-version': 'If replicas choose different versions, they disagree forever.',
    'gossip-converges': 'Without this rule, one lost or late message leaves a replica with an old value forever.',
    'vector-clocks': 'With a wrong comparison, a replica cannot see which write depends on another.',
    'causal-delivery': 'Without this rule, a reader sees an answer before its question.',
    'session-guarantees': 'Without this rule, a client that changes its replica sees its own write disappear.',
    'one-order': 'Replicas that apply writes in different orders end with different values.',
    'local-reads': 'A read that waits for other replicas loses the speed for which this model is chosen.',
    'through-the-primary': 'If the primary confirms a write that only it stores, its crash loses that write.',
    'strongest-model': 'A history with the wrong label makes you rely on a guarantee that the store does not give.',
    'is-linearizable': 'A wrong checker approves a store that returns stale values, or rejects a correct one.',
  },
  'log-store': {
    'save-and-restore': 'A node that restarts with other data than it saved can vote twice, or lose entries.',
    'list-tails': 'Without this rule, a restart loses an acknowledged entry, or brings a deleted one back.',
    durable: 'After a power failure, the node forgets its vote and votes again, so the term can have two leaders.',
    'save-order': 'If an older save overwrites a newer one, the node returns to an old term and can vote twice.',
    'group-commit': 'With one sync per save, the whole cluster handles only as many writes as the disk has syncs.',
    close: 'A process that ends before its saves have finished loses them.',
    'all-or-nothing': 'Half of a save can leave a new term without its vote, so the node can vote twice.',
    'torn-tail':
      'Without this rule, one power failure during a write leaves a node that cannot start, or that starts with wrong data.',
    'damaged-middle': 'A node that skips damaged data forgets entries on which the other nodes rely.',
    'disk-full': 'If a failed save looks successful, the node acknowledges data that it does not have.',
    'large-log': 'If each save costs more as the log grows, the cluster becomes slower every day.',
    'crash-again': 'Without this rule, a second crash removes data that the node has already used.',
  },
  snapshots: {
    content: 'The removed entries are gone, so the cluster loses everything that the snapshot leaves out.',
    'last-included':
      'With a wrong last entry, a node skips writes, applies them twice, or refuses the leader’s next entries.',
    compaction: 'Entries after the snapshot may be committed, so removing them loses writes.',
    restart: 'Without this rule, each restart loses the keys that only the snapshot contains.',
    install:
      'Without this rule, a follower that was away never catches up, or drops entries that the leader has committed.',
    'outdated-snapshot': 'An old snapshot would remove entries and data that the node has received since.',
    chunks: 'One repeated or missing part gives the follower other data than the leader has, or stops the transfer.',
    'random-faults': 'A mistake that needs several faults still loses data in a cluster that runs for months.',
  },
  membership: {
    'current-members': 'Nodes that count different members can form two majorities, and elect two leaders.',
    'one-at-a-time':
      'A change at the wrong moment can give two majorities without a common node, which commit different writes.',
    'own-term-first':
      'Without this rule, the changes of two leaders combine, and the earlier leader can overwrite a committed entry.',
    'learners-first':
      'A voter with an empty log can block all writes, and a learner that never votes replaces no failed node.',
    'majority-of-voters':
      'An entry that is committed without a majority of the voters can be lost in the next election.',
    'removed-leader':
      'Without this rule, a removed node keeps leading, or the cluster is left without a node that can win.',
    'disruptive-servers':
      'Without this rule, a removed node deposes each new leader, or a real failure leads to no election.',
    'random-faults': 'Servers are often replaced during failures, so a change must be safe together with any fault.',
  },
  gossip: {
    'ping-and-ack': 'Without this rule, a crashed member stays in the list, or a healthy one is suspected.',
    'indirect-ping': 'Without this rule, one broken link is enough to make a healthy member a suspect.',
    'round-robin': 'Without this rule, a crash can stay unnoticed for a long time.',
    precedence: 'If the order of arrival decides, an old update brings a dead member back, or removes a living one.',
    refutation:
      'Without this rule, a member that only paused is declared dead, or a crashed one stays a suspect forever.',
    dissemination: 'News that is sent too rarely misses members, and news that is sent forever fills every message.',
    'events-and-leave':
      'Without this rule, a deployment runs twice or never, and a member that has left looks crashed.',
    'random-faults': 'Without this rule, the members still disagree after the network has recovered.',
    lifeguard: 'Without this rule, one overloaded member declares many healthy ones dead.',
  },
  coordinates: {
    distance: 'With wrong estimates, requests go to a distant server instead of the nearest one.',
    spring: 'Members that move the wrong way make the map worse with every ping.',
    'random-direction': 'All members start at one point, so they would stay there, or on one line.',
    height: 'Without a height, a member with a slow link has no place that is far from all others.',
    confidence: 'Without this rule, each new member pulls the others away from their correct places.',
    'invalid-data': 'One `NaN` spreads with each ping, until no member has a coordinate.',
    'latency-filter': 'Without this rule, one slow ping moves a member to the other side of the map.',
    adjustment: 'Without this rule, the errors that no map can avoid stay in every estimate.',
    'cloud-regions': 'An inaccurate map sends requests to the wrong region.',
  },
  'secret-sharing': {
    'prime-field': 'One wrong remainder gives another secret, without any error.',
    bytes: 'With other arithmetic than Vault’s, its shares give a wrong key, without any error.',
    polynomials: 'A wrong value means that the shares do not recover the key.',
    'split-and-combine': 'After the split, the key is deleted, so wrong shares lose it forever.',
    limits: 'Without this rule, a bad request reveals the secret, loses it, or returns a wrong one without an error.',
    'perfect-secrecy': 'Without this rule, a thief with too few shares still learns something about the key.',
    refresh: 'Without this rule, a stolen share stays useful, or the new shares lose the key.',
    slip39: 'Without this rule, your code cannot recover shares that another program has made.',
  },
  scheduling: {
    'bin-packing': 'Without this rule, machines are overloaded, or all are half full and a large task fits nowhere.',
    affinity: 'Without this rule, all tasks of a job run on one machine, and its failure stops the job.',
    'few-candidates':
      'Scoring all machines is too slow, and counting full ones leaves tasks waiting although there is room.',
    'one-pass': 'Without this rule, important tasks wait, or the free resources are wrong and machines are overloaded.',
    'optimistic-commit':
      'Without this rule, two schedulers use the same room, and the machine gets more tasks than it can run.',
    preemption: 'A needless eviction wastes work, and two tasks with the same priority would evict each other forever.',
    'batch-sampling': 'A job ends with its slowest task, so one long queue delays all of it.',
    'late-binding': 'Without this rule, a worker stays idle while tasks wait, or an old job never gets its turn.',
  },
};
