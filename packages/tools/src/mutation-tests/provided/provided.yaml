# The provided code that decides votes, commits, reads, sessions and backups. `npm run mutants:provided` runs the mutants of each
# file against its `tests`. `harmless` lists the survivors by the reason why they need no test. The reasons are model-labelled.

api/src/blocking-query.ts:
  tests: [api/src/blocking-query.test.ts]
  only: [blockingQuery, readIfDone]

api/src/gossip/serf-health.ts:
  tests: [api/src/gossip/serf-health.test.ts]
  harmless:
    The exact interval and the number of sessions in one check only limit the load.:
      - "the file · off by one · 500 → (499)"
      - "the file · off by one · 500 → 501 (2)"
      - "the file · off by one · 500 → (499) (2)"
      - "watchSerfHealth · call left out · failed.slice(0, maxSessionsPerCheck) → failed"

api/src/key-watchers.ts:
  tests: [api/src/key-watchers.test.ts]
  harmless:
    The value before `??` is never 0 or empty, or it then equals the default.:
      - "the file · clause · watches.get(name) ?? new Set() → (watches.get(name)) || (new Set())"
      - "the file · clause · releasedKeys ?? {} → (releasedKeys) || ({})"
      - "the file · clause · snapshot?.lastIndex ?? 0 → (snapshot?.lastIndex) || (0)"
    The query is woken in both orders.:
      - "the file · swapped · signal.addEventListener('abort', wake); if (signal.aborted) wake(); → if (signal.aborted) wake(); signal.addEventListener('abort', wake);"
    "Only memory: a watch that stays is woken again, and each query reads again before it returns.":
      - "wake · left out · waiting.delete(wake); → "
      - "wake · swapped · waiting.delete(wake); if (waiting.size === 0) watches.delete(name); → if (waiting.size === 0) watches.delete(name); waiting.delete(wake);"
      - "wake · left out · if (waiting.size === 0) watches.delete(name); → "
      - "wake · left out · signal.removeEventListener('abort', wake); → "
      - "wake · condition · waiting.size === 0 → false"
      - "wake · off by one · 0 → (-1)"
    "The check is only a shortcut: the code after it has the same result.":
      - "the file · left out · if (lastApplied === checked || this.#byKey.size + this.#byPrefix.size === 0) return; → "
      - "the file · condition · lastApplied === checked || this.#byKey.size + this.#byPrefix.size === 0 → false"
      - "the file · clause · lastApplied === checked || this.#byKey.size + this.#byPrefix.size === 0 → (lastApplied === checked) && (this.#byKey.size + this.#byPrefix.size === 0)"
      - "the file · clause · lastApplied === checked || this.#byKey.size + this.#byPrefix.size === 0 → lastApplied === checked"
      - "the file · clause · lastApplied === checked || this.#byKey.size + this.#byPrefix.size === 0 → this.#byKey.size + this.#byPrefix.size === 0"
      - "the file · off by one · 0 → (-1) (2)"
      - "the file · clause · end <= key.length && this.#byPrefix.size > 0 → end <= key.length"
      - "the file · operator · this.#byPrefix.size > 0 → this.#byPrefix.size >= 0"
    The mutant can only wake a query once more.:
      - "the file · swapped · if (Math.max(snapshot?.lastIndex ?? 0, since) > ch … checked)) this.#onCommand(command); → for (const { command } of entriesAfter(log, checke …  this.#onTreeChanged(''); return; }"
      - "the file · off by one · 0 → (-1) (3)"
      - "the file · off by one · 0 → (-1) (4)"
      - "the file · left out · return; → "
      - "the file · left out · return; →  (2)"
      - "the file · swapped · wakeAll(this.#byKey.get(key)); for (let end = 0; e … .#byPrefix.get(key.slice(0, end))); → for (let end = 0; end <= key.length && this.#byPre … ))); wakeAll(this.#byKey.get(key));"
      - "the file · off by one · 0 → (-1) (5)"
      - "the file · off by one · 0 → (-1) (6)"

api/src/reads/shared-reads.ts:
  tests: [api/src/reads/shared-reads.test.ts]
  harmless:
    The exact size or time only limits load or delay.:
      - "the file · off by one · 5 → 6"
      - "the file · off by one · 5 → (4)"
      - "the file · await · await this.#store.read(read, timeout) → (this.#store.read(read, timeout))"
      - "the file · off by one · 0 → 1 (2)"
      - "the file · off by one · 0 → (-1) (2)"
      - "the file · swapped · if (performance.now() > deadline) throw new Reques … er'); await pause(catchUpInterval); → await pause(catchUpInterval); if (performance.now( … ('this node is behind the leader');"
      - "the file · operator · performance.now() > deadline → performance.now() >= deadline"
    The estimate is only a cache, and the first key never matches.:
      - "the file · field left out · of: '' → ...{ /* of: '' */ }"
      - "the file · fields swapped · of: '', size: 0 → of: 0, size: ''"
      - "the file · field left out · size: 0 → ...{ /* size: 0 */ }"
      - "the file · off by one · 0 → 1"
      - "the file · off by one · 0 → (-1)"
      - "the file · condition · of !== this.#estimate.of → true"
      - "the file · field left out · of → ...{ /* of */ }"

api/src/routes/backup-route.ts:
  tests: [api/src/routes/backup-route.test.ts, api/src/reads/shared-reads.test.ts]
  harmless:
    The exact size or time only limits load or delay.:
      - "the file · off by one · 256 → 257"
      - "the file · off by one · 256 → (255)"
      - "the file · off by one · 1024 → 1025"
      - "the file · off by one · 1024 → (1023)"
      - 'encode · swapped · if (part.length >= partSize) { yield Buffer.from(p … art += `${JSON.stringify(pair)}\n`; → part += `${JSON.stringify(pair)}\n`; if (part.leng … t); part = ''''; await nextRound(); }'
      - "encode · operator · part.length >= partSize → part.length > partSize"
    The two statements do not depend on each other.:
      - "GET · swapped · running++; outgoing.once('close', () => running--); → outgoing.once('close', () => running--); running++;"
      - "GET · swapped · outgoing.once('close', () => running--); outgoing.setTimeout(slowReaderTimeout); → outgoing.setTimeout(slowReaderTimeout); outgoing.once('close', () => running--);"

process/src/identity/announcement.ts:
  tests: [process/src/identity/identity.test.ts]

process/src/identity/first-start.ts:
  tests: [process/src/identity/identity.test.ts, process/src/identity/founding.test.ts]
  harmless:
    At most one candidate matches.:
      - "chooseFounder · method · find → findLast"
    The value before `??` is never 0 or empty, or it then equals the default.:
      - "chooseFounder · clause · kept ?? candidates[0] → (kept) || (candidates[0])"

process/src/identity/folder-record.ts:
  tests:
    [
      process/src/identity/identity.test.ts,
      process/src/identity/founding.test.ts,
      process/src/identity/prepared-folder.system.test.ts,
    ]
  harmless:
    The value before `??` is never 0 or empty, or it then equals the default.:
      - "newFounding · clause · present[voter] ?? newId() → (present[voter]) || (newId())"
      - "readRecord · clause · parseObject((await store.get(foundedKey)) ?? '') ? … ((await store.get(blankKey)) ?? '') → (parseObject((await store.get(foundedKey)) ?? '')) … (await store.get(blankKey)) ?? ''))"
      - "readRecord · clause · (await store.get(foundedKey)) ?? '' → ((await store.get(foundedKey))) || ('')"
      - "readRecord · clause · (await store.get(blankKey)) ?? '' → ((await store.get(blankKey))) || ('')"
      - "readEarlierVoters · clause · (await store.get('\\x7fcluster')) ?? '' → ((await store.get('\\x7fcluster'))) || ('')"
    "`parseObject` returns undefined also for a missing text.":
      - "readRecord · clause · (await store.get(foundedKey)) ?? '' → (await store.get(foundedKey))"
      - "readRecord · clause · (await store.get(blankKey)) ?? '' → (await store.get(blankKey))"
      - "readEarlierVoters · clause · (await store.get('\\x7fcluster')) ?? '' → (await store.get('\\x7fcluster'))"

process/src/identity/identity.ts:
  tests: [process/src/identity/identity.test.ts, process/src/identity/founding.test.ts]
  harmless:
    The value before `??` is never 0 or empty, or it then equals the default.:
      - "the file · clause · known ?? (await convert(options, store, saved)) ?? { folder: newId() } → (known ?? (await convert(options, store, saved))) || ({ folder: newId() })"
      - "convert · clause · recorded ?? votersOf(options).filter((voter) => !generation || voter !== id) → (recorded) || (votersOf(options).filter((voter) => !generation || voter !== id))"
      - "the file · clause · version ?? 0 → (version) || (0)"
    Each node in the flags can name the cluster, and the node saves only one.:
      - "the file · method · find → findLast"
    The timer is cleared whenever the support is not enough.:
      - "the file · clause · isEnough && (hasWaited || (support === 'all' && !isAlone)) → (hasWaited || (support === 'all' && !isAlone))"
    No version is below 0.:
      - "the file · off by one · 0 → (-1) (3)"
    A comparison with undefined is false.:
      - "the file · clause · version !== undefined && version < this.members.version → version < this.members.version"

process/src/identity/other-cluster.ts:
  tests: [process/src/identity/other-cluster.test.ts]
  harmless:
    "The check is only a shortcut: the code after it has the same result.":
      - "the file · left out · if (this.#heard.size === 0) return false; → "
      - "the file · condition · this.#heard.size === 0 → false"
      - "the file · off by one · 0 → (-1)"

process/src/identity/prepared-folder.ts:
  tests: [process/src/identity/prepared-folder.system.test.ts]

process/src/network/acceptor.ts:
  tests:
    - process/src/network/acceptor.test.ts
    - process/src/identity/identity.test.ts
    - process/src/identity/other-cluster.test.ts
  harmless:
    Both orders refuse the same connections. Only the reported reason can differ.:
      - "the file · swapped · this.hello = message; if (message.version !== version) return 'other-version'; → if (message.version !== version) return 'other-version'; this.hello = message;"
      - "the file · swapped · if (message.version !== version) return 'other-ver … to !== me) return 'wrong-receiver'; → if (message.to !== me) return 'wrong-receiver'; if … == version) return 'other-version';"
      - "the file · swapped · if (!identity.accepts(this.#cluster)) return 'othe … s.#members)) return 'other-folder'; → if (identity.isOtherFolder(from, folder, this.#mem … .#cluster)) return 'other-cluster';"
    A message has only one kind.:
      - "the file · swapped · if (message.kind === positionKind) { const positio … rom, announcement); return false; } → if (message.kind === announcementKind) { const ann … urn position ? false : 'garbled'; }"
    The mutant checks the peer's cluster once more, before its announcement.:
      - "the file · swapped · if (message.kind === announcementKind) { const ann … .#cluster)) return 'other-cluster'; → if (!identity.accepts(this.#cluster)) return 'othe … rom, announcement); return false; }"
    The value before `??` is never 0 or empty, or it then equals the default.:
      - "the file · clause · refusal ?? (isKnown ? proofFor(this.#options, 'acc … ersation, peer) : 'unknown-sender') → (refusal) || ((isKnown ? proofFor(this.#options, ' … rsation, peer) : 'unknown-sender'))"

process/src/network/dialer.ts:
  tests: [process/src/network/acceptor.test.ts, process/src/identity/identity.test.ts]
  harmless:
    The value before `??` is never 0 or empty, or it then equals the default.:
      - "the file · clause · refusal ?? 'open' → (refusal) || ('open')"

process/src/network/handshake.ts:
  tests:
    - process/src/network/handshake.test.ts
    - process/src/network/acceptor.test.ts
    - process/src/identity/identity.test.ts
    - process/src/identity/other-cluster.test.ts
  only: [createProof, verifyProof, proofFor, checkProof, readHandshake, readProof]
  harmless:
    The mutant does the same as the original.:
      - "verifyProof · arguments swapped · expected, received → received, expected"
    Both orders refuse the same connections. Only the reported reason can differ.:
      - "checkProof · swapped · if (identity.isOtherFolder(peer.name, peer.folder, … tity.origin) return 'other-voters'; → if (peer.origin && identity.origin && peer.origin  … of.members)) return 'other-folder';"

process/src/storage/data-format.ts:
  tests: [process/src/storage/data-format.system.test.ts]

process/src/storage/disk-history.ts:
  tests: [process/src/storage/disk-history.test.ts]
  harmless:
    "`open` writes the history, and so sets the field before it is read.":
      - "the file · left out · this.#durable = history.runs[0]; → "
      - "the file · ends before · this.#durable = history.runs[0]; → return;"
      - "the file · off by one · 0 → 1 (2)"
      - "the file · off by one · 0 → (-1) (2)"
    The value before `??` is never 0 or empty, or it then equals the default.:
      - "the file · clause · saved?.runs[0] ?? { generation: 0, run: 0 } → (saved?.runs[0]) || ({ generation: 0, run: 0 })"
      - "the file · clause · saved?.runs.slice(0, maxRuns - 1) ?? [] → (saved?.runs.slice(0, maxRuns - 1)) || ([])"
      - "the file · clause · this.#peers.get(keyOfFolder(peer, folder)) ?? null → (this.#peers.get(keyOfFolder(peer, folder))) || (null)"
      - "parseDiskPosition · clause · value ?? {} → (value) || ({})"
      - "readHistory · clause · (parseObject(text ?? '') as SavedHistory | undefined) ?? [] → ((parseObject(text ?? '') as SavedHistory | undefined)) || ([])"
      - "readHistory · clause · text ?? '' → (text) || ('')"
    The mutant only keeps more runs.:
      - "the file · call left out · saved?.runs.slice(0, maxRuns - 1) → saved?.runs"
      - "the file · operator · maxRuns - 1 → maxRuns + 1"
      - "the file · off by one · 1 → (0) (2)"
    The mutant does the same as the original.:
      - "the file · field left out · peers: [] → ...{ /* peers: [] */ }"
      - "contains · operator · seen.generation < current.generation → seen.generation <= current.generation"
      - "readHistory · clause · (parseObject(text ?? '') as SavedHistory | undefined) ?? [] → (parseObject(text ?? '') as SavedHistory | undefined)"
    An id has 36 characters.:
      - "parseDiskPosition · operator · runId.length <= 64 → runId.length < 64"
      - "parseDiskPosition · off by one · 64 → (63)"
    "`parseObject` returns undefined also for a missing text.":
      - "readHistory · clause · text ?? '' → text"

process/src/turns/batched-saves.ts:
  tests: [process/src/turns/batched-saves.test.ts]
  harmless:
    The value before `??` is never 0 or empty, or it then equals the default.:
      - "the file · clause · before ?? 0 → (before) || (0)"
    A text has no tail, and `undefined` counts as length 0.:
      - "the file · condition · length === undefined → false"
    The mutant does the same as the original.:
      - "joinValues · operator · later.from < earlier.from → later.from <= earlier.from"

process/src/turns/turn-loop.ts:
  tests: [process/src/turns/turn-loop.test.ts, process/src/turns/turn-loop.system.test.ts]
  harmless:
    The exact size or time only limits load or delay.:
      - "the file · off by one · 1_000 → 1001"
      - "the file · off by one · 1_000 → (999)"
      - "the file · off by one · 20_000 → (19999)"
      - "the file · off by one · 0 → 1"
      - "the file · off by one · 0 → (-1) (2)"
      - "the file · operator · this.#waitingCalls.length >= maxWaitingCalls → this.#waitingCalls.length > maxWaitingCalls"
      - "the file · operator · this.diskWait >= stallTimeout → this.diskWait > stallTimeout"
    The value before `??` is never 0 or empty, or it then equals the default.:
      - "the file · clause · options.timers?.(onDue) ?? new Timers(options.clock, onDue) → (options.timers?.(onDue)) || (new Timers(options.clock, onDue))"
      - "the file · clause · this.#options.earlySends ?? {} → (this.#options.earlySends) || ({})"
      - "the file · clause · next.description ?? this.#durable → (next.description) || (this.#durable)"
    "`#takeTurns` runs no call after the end.":
      - "the file · left out · this.#waitingCalls = []; → "
    "`#releaseSaved` sends nothing after `cut`.":
      - "the file · left out · this.#closed = []; → "
    A further call of `#takeTurns` finds nothing to do.:
      - "the file · left out · if (this.#scheduled) return; → "
      - "the file · left out · this.#scheduled = true; → "
      - "the file · condition · this.#scheduled → false"
      - "the file · opposite · true → false (4)"
    An empty group has no messages, and the same state.:
      - "the file · clause · this.#group.turns > 0 && !this.#failure → !this.#failure"
      - "the file · operator · this.#group.turns > 0 → this.#group.turns >= 0"
      - "the file · off by one · 0 → (-1) (4)"
      - "the file · swapped · if (saves.length === 0) return; if (!this.#group.saves) this.#closeGroup(); → if (!this.#group.saves) this.#closeGroup(); if (saves.length === 0) return;"
      - "the file · left out · if (this.#group.turns === 0) return; → "
      - "the file · swapped · if (this.#group.turns === 0) return; this.#group.closedAt = this.#options.clock(); → this.#group.closedAt = this.#options.clock(); if (this.#group.turns === 0) return;"
      - "the file · condition · this.#group.turns === 0 → false"
      - "the file · off by one · 0 → (-1) (9)"
    The two statements do not depend on each other.:
      - "the file · swapped · counters.turns++; this.#group.turns++; → this.#group.turns++; counters.turns++;"
      - "the file · swapped · group.isDurable = false; this.#trySave(changes).th … ions.me, error)); this.cut(); }, ); → this.#trySave(changes).then( () => { group.isDurab … t(); }, ); group.isDurable = false;"
    "The check is only a shortcut: the code after it has the same result.":
      - "the file · clause · turn.early.size > 0 && this.diskWait < stallTimeout → this.diskWait < stallTimeout"
      - "the file · operator · turn.early.size > 0 → turn.early.size >= 0"
      - "the file · off by one · 0 → (-1) (6)"
      - "the file · left out · if (this.#earlySends.length === 0) return; → "
      - "the file · swapped · if (this.#earlySends.length === 0) return; this.#o … lease(this.#earlySends, undefined); → this.#options.release(this.#earlySends, undefined) … s.#earlySends.length === 0) return;"
      - "the file · condition · this.#earlySends.length === 0 → false"
      - "the file · off by one · 0 → (-1) (8)"
    The field is false in both versions, or is set before it is read.:
      - "emptyGroup · field left out · saves: false → ...{ /* saves: false */ }"
      - "emptyGroup · fields swapped · saves: false, blocksEarly: false → saves: false, blocksEarly: false"
      - "emptyGroup · field left out · blocksEarly: false → ...{ /* blocksEarly: false */ }"
      - "emptyGroup · field left out · description: undefined → ...{ /* description: undefined */ }"
      - "emptyGroup · fields swapped · description: undefined, closedAt: 0 → description: 0, closedAt: undefined"
      - "emptyGroup · field left out · closedAt: 0 → ...{ /* closedAt: 0 */ }"
      - "emptyGroup · off by one · 0 → 1 (2)"
      - "emptyGroup · off by one · 0 → (-1) (2)"

raft/src/deploy.ts:
  tests: [raft/src/deploy.test.ts]
  only: [limit, isEmpty, folders, knownMembers]
  harmless:
    The value before `??` is never 0 or empty, or it then equals the default.:
      - "limit · clause · commitIndex ?? 0 → (commitIndex) || (0)"
      - "folders · clause · folders[voter] ?? '' → (folders[voter]) || ('')"
    There is no entry before the first one.:
      - "limit · off by one · 0 → (-1)"

raft/src/kv/client-replies.ts:
  tests: [raft/src/kv/client-replies.test.ts]
  harmless:
    "The check is only a shortcut: the code after it has the same result.":
      - "completeReply · left out · if (!state.locks || state.locks.locks.length === 0) return reply; → "
      - "completeReply · swapped · if (!state.locks || state.locks.locks.length === 0 … air) => withLock(state, pair)) } }; → return { ...reply, answer: { ...answer, pairs: ans … s.locks.length === 0) return reply;"
      - "completeReply · condition · !state.locks || state.locks.locks.length === 0 → false"
      - "completeReply · clause · !state.locks || state.locks.locks.length === 0 → !state.locks"
      - "completeReply · off by one · 0 → (-1)"
      - "withLock · clause · locks && findLock(locks, pair) → findLock(locks, pair)"
    "The condition only narrows a type: other values have no such field.":
      - "inRealTime · clause · !clusterTimeoutFactor || answer.kind !== 'read' → !clusterTimeoutFactor"

raft/src/locks/end-sessions.ts:
  tests: [raft/src/locks/sessions.test.ts]
  harmless:
    "The deadline only saves a search: without it, the node searches and finds the same.":
      - "hasDeadlinePassed · left out · if (time < (state.lockDeadline ?? 0)) return false; → "
      - "hasDeadlinePassed · condition · time < (state.lockDeadline ?? 0) → false"
      - "hasDeadlinePassed · clause · state.lockDeadline ?? 0 → state.lockDeadline"
      - "hasDeadlinePassed · clause · state.lockDeadline ?? 0 → 0"
      - "hasDeadlinePassed · off by one · 0 → 1"
      - "hasDeadlinePassed · off by one · 0 → (-1)"
      - "noteDeadline · clause · state.lockDeadline ?? 0 → state.lockDeadline"
      - "noteDeadline · off by one · 0 → 1"
      - "noteDeadline · off by one · 0 → (-1)"
      - "endExpired · left out · if (!hasDeadlinePassed(state, locks, locks.time)) return; → "
      - "endExpired · condition · !hasDeadlinePassed(state, locks, locks.time) → false"
    The value before `??` is never 0 or empty, or it then equals the default.:
      - "hasDeadlinePassed · clause · state.lockDeadline ?? 0 → (state.lockDeadline) || (0)"
      - "noteDeadline · clause · state.lockDeadline ?? 0 → (state.lockDeadline) || (0)"
      - "noteReleased · clause · entries.shift()?.index ?? 0 → (entries.shift()?.index) || (0)"
    "The check is only a shortcut: the code after it has the same result.":
      - "releaseLocks · clause · session && draft.find(key) → draft.find(key)"
      - "releaseLocks · clause · !session || pair?.lock.session !== holder → pair?.lock.session !== holder"
    The order of the released keys does not matter.:
      - "releaseLocks · method · push → unshift"
    The list is not empty here.:
      - "noteReleased · clause · entries.shift()?.index ?? 0 → entries.shift()?.index"
      - "noteReleased · off by one · 0 → 1 (2)"
      - "noteReleased · off by one · 0 → (-1) (2)"

raft/src/locks/key-draft.ts:
  tests: [raft/src/locks/transaction.test.ts]
  harmless:
    The value before `??` is never 0 or empty, or it then equals the default.:
      - "the file · clause · changed ?? undefined → (changed) || (undefined)"
      - "lockOf · clause · findLock(locks, pair) ?? { session: null, lockIndex: 0 } → (findLock(locks, pair)) || ({ session: null, lockIndex: 0 })"
      - "the file · clause · this.find(key) ?? [] → (this.find(key)) || ([])"
      - "the file · clause · this.find(key) ?? empty → (this.find(key)) || (empty)"
    Callers treat `null` and `undefined` alike.:
      - "the file · clause · changed ?? undefined → changed"
    Deleted trees can be removed in any order.:
      - "the file · method · push → unshift"
    The keys differ, and a sort needs only the sign of a negative result.:
      - "the file · operator · a < b → a <= b"
      - "the file · off by one · 1 → 2"
      - "the file · off by one · 1 → 2 (2)"
      - "the file · off by one · 1 → (0) (2)"
    Each caller that creates a key passes its value and flags.:
      - "the file · field left out · value: '' → ...{ /* value: '' */ }"
      - "the file · fields swapped · value: '', flags: 0 → value: 0, flags: ''"
      - "the file · field left out · flags: 0 → ...{ /* flags: 0 */ }"
      - "the file · off by one · 0 → 1 (2)"
      - "the file · off by one · 0 → (-1) (2)"
    "`commit` writes no deletion of a missing key.":
      - "the file · condition · this.find(key) → true"
    "The check is only a shortcut: the code after it has the same result.":
      - "the file · swapped · if (count === 0) return; this.#pairs = this.#pairs … ition(this.#pairs, prefix), count); → this.#pairs = this.#pairs.toSpliced(sorted.findPos … ), count); if (count === 0) return;"

raft/src/locks/lock-reads.ts:
  tests: [raft/src/locks/sessions.test.ts]

raft/src/locks/lock-requests.ts:
  tests: [raft/src/locks/sessions.test.ts, raft/src/locks/lock-requests.test.ts]
  harmless:
    The value before `??` is never 0 or empty, or it then equals the default.:
      - "replyToLockRequest · clause · state.lockDuty?.waiting ?? [] → (state.lockDuty?.waiting) || ([])"
      - "expireSessions · clause · propose({ kind: 'no-op', lock: { at, id, ask: { kind: 'session-expire' } } }) ?? 0 → (propose({ kind: 'no-op', lock: { at, id, ask: { kind: 'session-expire' } } })) || (0)"
      - "resetLockDuty · clause · state.lockDuty?.waiting ?? [] → (state.lockDuty?.waiting) || ([])"
      - "dutyOf · clause · pendingTime(state, index) ?? state.locks?.time ?? 0 → (pendingTime(state, index) ?? state.locks?.time) || (0)"
      - "timeOf · clause · duty.waiting[0]?.index ?? 0 → (duty.waiting[0]?.index) || (0)"
    The number of a request without a session is never read.:
      - "expireSessions · off by one · 0 → 1"
      - "expireSessions · off by one · 0 → (-1)"
    No applied index is below these values, so the next heartbeat checks the deadlines again.:
      - "expireSessions · clause · propose({ kind: 'no-op', lock: { at, id, ask: { kind: 'session-expire' } } }) ?? 0 → propose({ kind: 'no-op', lock: { at, id, ask: { kind: 'session-expire' } } })"
      - "expireSessions · off by one · 0 → 1 (2)"
      - "expireSessions · off by one · 0 → (-1) (2)"
    An applied or missing entry has no pending time.:
      - "dutyOf · operator · index > state.lastApplied → index >= state.lastApplied"
      - "timeOf · clause · duty.waiting[0]?.index ?? 0 → duty.waiting[0]?.index"
      - "timeOf · off by one · 0 → (-1) (2)"
    If entry 1 is a lock entry that waits for its commit, the time may stand still too.:
      - "timeOf · off by one · 0 → 1 (2)"

raft/src/locks/lock-rules.ts:
  tests: [raft/src/locks/sessions.test.ts]
  harmless:
    "The condition only narrows a type: other values have no such field.":
      - "apply · clause · command.kind !== 'no-op' || !command.lock → !command.lock"

raft/src/locks/locks.ts:
  tests: [raft/src/locks/sessions.test.ts, raft/src/locks/locks.test.ts]
  harmless:
    No client is stored without a session.:
      - "applyLockCommand · condition · id.session === null → false"
    The value before `??` is never 0 or empty, or it then equals the default.:
      - "readLocks · clause · state.locks ?? emptyLocks() → (state.locks) || (emptyLocks())"
      - "readLocks · clause · state.locks?.sessionsChangedAt ?? 0 → (state.locks?.sessionsChangedAt) || (0)"
      - "asStored · clause · stored?.createIndex ?? index → (stored?.createIndex) || (index)"
    One character more or less in an estimated size.:
      - "readLocks · operator · size > maxReplySize → size >= maxReplySize"
    "The check is only a shortcut: the code after it has the same result.":
      - "removeDeletedLocks · clause · !locks || write.kind === 'put' → !locks"
    The next case returns the same, because the session is gone.:
      - "perform · left out · return sessions([]); → "
    The value is used only if the key is stored.:
      - "asStored · clause · stored?.createIndex ?? index → stored?.createIndex"

raft/src/locks/transaction.ts:
  tests: [raft/src/locks/transaction.test.ts]
  harmless:
    One character more or less in an estimated size.:
      - "runOperations · off by one · 0 → (-1)"
    A transaction with an error returns no results.:
      - "runOperations · swapped · if (size > maxReplySize) throw invalid('the transa …  each of found) results.push(each); → for (const each of found) results.push(each); if ( …  reads too much; read fewer keys');"
      - "runOperations · swapped · if (!(error instanceof OperationFailed)) throw err … ror.reason, what: error.message }); → errors.push({ operation, reason: error.reason, wha … ceof OperationFailed)) throw error;"
    The value before `??` is never 0 or empty, or it then equals the default.:
      - "cas · clause · pair?.modifyIndex ?? 0 → (pair?.modifyIndex) || (0)"
      - "lock · clause · pair?.lock ?? { session: null, lockIndex: 0 } → (pair?.lock) || ({ session: null, lockIndex: 0 })"
      - "the file · clause · pair ?? { key, value: '', flags: 0, createIndex: 0, modifyIndex: 0 } → (pair) || ({ key, value: '', flags: 0, createIndex: 0, modifyIndex: 0 })"
      - "the file · clause · pair.lock.session ?? '' → (pair.lock.session) || ('')"
    This many keys are larger than a reply in any case.:
      - "the file · operator · maxReplyKeys + 1 → maxReplyKeys - 1"
      - "the file · off by one · 1 → 2"
      - "the file · off by one · 1 → (0)"
    The operation fails in any case, with another message.:
      - "refuseLock · swapped · if (delay && delay.until > locks.time) throw confl … ) throw invalid('missing session'); → if (session === '') throw invalid('missing session …  ${quote(key)} due to lock delay`);"
      - "refuseLock · left out · if (session === '') throw invalid('missing session'); → "
      - "refuseLock · swapped · if (session === '') throw invalid('missing session … nvalid session ${quote(session)}`); → if (!sorted.find(locks.sessions, session)) throw i … ) throw invalid('missing session');"
      - "refuseLock · condition · session === '' → false"

raft/src/membership/change-members.ts:
  tests: [raft/src/membership/membership-rules.test.ts]
  harmless:
    Only a node with stage 08 calls this function.:
      - "followMembers · condition · stages.membership → true"
      - "sendToReceivers · clause · stages.membership?.logReceivers(state) ?? [] → stages.membership?.logReceivers(state)"
      - "safeCommitIndex · clause · !membership || state.role.kind !== 'leader' → state.role.kind !== 'leader'"
    The two statements do not depend on each other.:
      - "setPeers · swapped · (state as { peers: readonly Address[] }).peers = p …  state.me || peers.includes(node)); → state.kv.confirmedBy = state.kv.confirmedBy.filter … eadonly Address[] }).peers = peers;"
    A follower ignores the field.:
      - "setPeers · swapped · if (state.role.kind !== 'leader') return; state.role.nextIndex = {}; → state.role.nextIndex = {}; if (state.role.kind !== 'leader') return;"
    The value before `??` is never 0 or empty, or it then equals the default.:
      - "sendToReceivers · clause · stages.membership?.logReceivers(state) ?? [] → (stages.membership?.logReceivers(state)) || ([])"
    A former member has a configuration above index 0, and an unknown index compares like a lower one.:
      - "storedBy · off by one · 0 → (-1)"
    The mutant does the same as the original.:
      - "safeCommitIndex · operator · stored > before → stored >= before"

raft/src/membership/find-configurations.ts:
  tests: [raft/src/membership/members.test.ts]
  harmless:
    There is no entry after the last one.:
      - "findConfigurations · operator · i < entries.length → i <= entries.length"
    "The condition only narrows a type: other values have no such field.":
      - "findConfigurations · clause · command?.kind === 'no-op' && command.members → command.members"

raft/src/membership/fixed-members.ts:
  tests: [raft/src/membership/fixed-members.test.ts]

raft/src/membership/only-peer.ts:
  tests: [raft/src/membership/membership-rules.test.ts]

raft/src/membership/catch-up.ts:
  tests: [raft/src/membership/catch-up.test.ts]
  harmless:
    The two statements do not depend on each other.:
      - "onCatchUpReply · swapped · matchIndex[from] = reply.matchIndex; nextIndex[fro … th.max(next, reply.matchIndex + 1); → nextIndex[from] = Math.max(next, reply.matchIndex  … atchIndex[from] = reply.matchIndex;"

raft/src/membership/members.ts:
  tests: [raft/src/membership/members.test.ts]
  harmless:
    The value before `??` is never 0 or empty, or it then equals the default.:
      - "membersAt · clause · state.configurations.findLast(({ index }) => index <= end) ?? first → (state.configurations.findLast(({ index }) => index <= end)) || (first)"
    A state always has a configuration.:
      - "noteConfigurations · left out · if (!first) return; → "
      - "noteConfigurations · condition · !first → false"
    An array has no entry before position 0.:
      - "noteConfigurations · off by one · 0 → (-1) (2)"
    The mutant replaces the list by an equal one.:
      - "noteConfigurations · condition · added.length > 0 || kept.length < state.configurations.length → true"
      - "noteConfigurations · operator · added.length > 0 → added.length >= 0"
      - "noteConfigurations · off by one · 0 → (-1) (3)"
      - "noteConfigurations · operator · kept.length < state.configurations.length → kept.length <= state.configurations.length"

raft/src/membership/membership-rules.ts:
  tests: [raft/src/membership/membership-rules.test.ts]
  harmless:
    The two conditions exclude each other.:
      - "deliver · swapped · if (message.kind === 'ChangeMembers') return membe … orld: other }, from, message), ); } → if (message.kind.endsWith('Reply') && !state.peers … rs(stages, state, world, message));"
    The reply is dropped in both orders.:
      - "deliver · swapped · if (message.kind.endsWith('Reply') && !state.peers … .voters.includes(state.me)) return; → if (message.kind === 'ConfirmLeaderReply' && !memb … orld: other }, from, message), ); }"
    "The check is only a shortcut: the code after it has the same result.":
      - "dropDeletedConfigurations · condition · membersAt(state).index > end → true"
      - "dropDeletedConfigurations · operator · membersAt(state).index > end → membersAt(state).index >= end"
    The value before `??` is never 0 or empty, or it then equals the default.:
      - "hasCommittedEntries · clause · state.knownCommitIndex ?? 0 → (state.knownCommitIndex) || (0)"
    Every real value compares with the default in the same way.:
      - "hasCommittedEntries · off by one · 0 → (-1)"
    "The condition only narrows a type: other values have no such field.":
      - "apply · condition · entry.command.kind === 'no-op' → true"
    The same limit follows after each timer.:
      - "fire · swapped · if (timer !== 'heartbeat' || state.role.kind !== ' … ages, state, node.committedBefore); → limitCommitIndex(stages, state, node.committedBefo … ate.role.kind !== 'leader') return;"

raft/src/figure-2.ts:
  tests: [raft/src/figure-2-calls.test.ts, raft/src/figure-2.test.ts]
  harmless:
    "The condition only narrows a type: other values have no such field.":
      - "receive · clause · 'term' in message && message.term > state.currentTerm → message.term > state.currentTerm"

raft/src/rules.ts:
  tests: [raft/src/figure-2-calls.test.ts, raft/src/figure-2.test.ts]

raft/src/runtime/check-quorum.ts:
  tests: [raft/src/runtime/check-quorum.test.ts]
  harmless:
    A vote request is no reply, so only one of the two statements acts.:
      - "receive · swapped · if (kind === 'RequestVote' && !stages.membership & … .quorumRepliedAt[from] = world.now; → if (state.quorumRepliedAt?.[from] !== undefined && … ate.role.kind === 'leader') return;"

raft/src/runtime/folder-rules.ts:
  tests: [raft/src/runtime/folder-rules.test.ts]
  harmless:
    The value before `??` is never 0 or empty, or it then equals the default.:
      - "isVoter · clause · folders?.[node] ?? '' → (folders?.[node]) || ('')"
    A candidate or leader ignores the field.:
      - "fire · condition · state.role.kind === 'follower' → true"

raft/src/runtime/known-commit.ts:
  tests: [raft/src/runtime/known-commit.test.ts]
  harmless:
    The value before `??` is never 0 or empty, or it then equals the default.:
      - "deliver · clause · state.knownCommitIndex ?? 0 → (state.knownCommitIndex) || (0)"
    Every real value compares with the default in the same way.:
      - "deliver · off by one · 0 → (-1)"

raft/src/runtime/lease.ts:
  tests: [raft/src/runtime/lease.test.ts]
  harmless:
    An outdated message blocks nothing, so only one of the two statements acts.:
      - "receive · swapped · if (message.kind === 'ConfirmLeader' && isOutdated …  !isOutdated) blockElections(node); → if (leaderMessages.includes(message.kind) && !isOu … nfirmLeader' && isOutdated) return;"
    Both statements return the same call, and their conditions change nothing.:
      - "fire · swapped · if (timer !== 'election' || !isBlocked(node)) retu … e)) return inner.fire(node, timer); → if (hasFreshHeartbeat(node)) return inner.fire(nod … e)) return inner.fire(node, timer);"
    A comparison with undefined is false.:
      - "receive · clause · 'term' in message && message.term < node.state.currentTerm → message.term < node.state.currentTerm"

raft/src/runtime/conflict.ts:
  tests: [raft/src/runtime/long-log-repair.test.ts, raft/src/runtime/quick-repair.test.ts]
  harmless:
    The value before `??` is never 0 or empty, or it then equals the default.:
      - "findConflict · clause · termAt(log, prevLogIndex) ?? null → (termAt(log, prevLogIndex)) || (null)"
    The search continues down to the same first index of the term.:
      - "findConflict · off by one · prevLogIndex → prevLogIndex + 1 (2)"

raft/src/runtime/long-log-repair.ts:
  tests: [raft/src/runtime/long-log-repair.test.ts]
  harmless:
    The value before `??` is never 0 or empty, or it then equals the default.:
      - "deliver · clause · state.snapshot?.lastIndex ?? 0 → (state.snapshot?.lastIndex) || (0)"
      - "fire · clause · snapshot?.lastIndex ?? 0 → (snapshot?.lastIndex) || (0)"
    A node without a snapshot has no compacted entry to search for, whichever rule handles the message.:
      - "deliver · clause · state.snapshot?.lastIndex ?? 0 → state.snapshot?.lastIndex"
      - "deliver · off by one · 0 → 1"
      - "deliver · off by one · 0 → (-1)"
      - "fire · clause · snapshot?.lastIndex ?? 0 → snapshot?.lastIndex"
      - "fire · off by one · 0 → 1"
      - "fire · off by one · 0 → (-1)"
    "The condition only narrows a type: other values have no such field.":
      - "deliver · clause · message.kind === 'AppendEntries' && hasConflict(state, message) → hasConflict(state, message)"
    The mutant does the same as the original.:
      - "skipCompacted · operator · next < compacted → next <= compacted"

raft/src/runtime/own-vote.ts:
  tests: [raft/src/runtime/own-vote.test.ts]
  harmless:
    An empty list of held votes is never used for a message that passes.:
      - "receive · swapped · if (!isVote || membersAt(state).members.voters.inc … = { term: message.term, from: [] }; → if (state.heldVotes?.term !== message.term) state. … inner.receive(node, from, message);"

raft/src/runtime/readiness.ts:
  tests: [raft/src/runtime/readiness.test.ts]
  harmless:
    "The condition only narrows a type: other values have no such field.":
      - "receive · clause · message.kind === 'Request' && 'mode' in message.ask → message.kind === 'Request'"
      - "receive · clause · message.kind === 'AppendEntries' && message.term === state.currentTerm → message.term === state.currentTerm"
    "The check is only a shortcut: the code after it has the same result.":
      - "applyCommitted · clause · !node.state.hasCaughtUp && node.state.role.kind === 'leader' → node.state.role.kind === 'leader'"
    Every real value compares with the default in the same way.:
      - "applyCommitted · off by one · 0 → (-1)"
    A leader always knows a leader, so only one of the two statements acts.:
      - "whyNotReady · swapped · if (leaderOf(state) === null) return 'This node ha … s, but no majority replies to it.'; → if (state.role.kind === 'leader' && state.isCutOff …  return 'This node has no leader.';"

raft/src/runtime/removed-nodes.ts:
  tests: [raft/src/runtime/removed-nodes.test.ts]
  harmless:
    The value before `??` is never 0 or empty, or it then equals the default.:
      - "receive · clause · state.removedInVersion ?? 0 → (state.removedInVersion) || (0)"
      - "isRemoved · clause · state.removedInVersion ?? -1 → (state.removedInVersion) || (-1)"
    Every real value compares with the default in the same way.:
      - "receive · off by one · 0 → (-1)"
      - "isRemoved · clause · state.removedInVersion ?? -1 → state.removedInVersion"
      - "isRemoved · off by one · 1 → 2"
    "The condition only narrows a type: other values have no such field.":
      - "apply · clause · entry.command.kind !== 'no-op' || !entry.command.members → !entry.command.members"
      - "isDisturbance · clause · state.role.kind !== 'leader' || !('term' in message) → state.role.kind !== 'leader'"

raft/src/runtime/table-rules.ts:
  tests: [raft/src/runtime/table-rules.test.ts]
  harmless:
    The mutant differs only if a file throws a value that is not an `Error`.:
      - "tryDeliver · clause · error instanceof Error && error.name === 'NotWritten' → error.name === 'NotWritten'"
    The node refuses the request in any case, and names another feature that it needs.:
      - "deliver · method · find → findLast"
    The value before `??` is never 0 or empty, or it then equals the default.:
      - "deliver · clause · feature ?? 'default' → (feature) || ('default')"

raft/src/snapshots/backup.ts:
  tests: [raft/src/snapshots/backup.test.ts]
  harmless:
    The exact size or time only limits load or delay.:
      - "the file · off by one · 1_000_000 → 1000001"
      - "the file · off by one · 1_000_000 → (999999)"
    No session has the id `null`.:
      - "backupOf · clause · lock.session === null || sorted.find(locks.sessions, lock.session)?.behavior !== 'delete' → sorted.find(locks.sessions, lock.session)?.behavior !== 'delete'"
    The mutant does the same as the original.:
      - "restoreBackup · fields swapped · changedAt: lastIndex, graveless: lastIndex → changedAt: lastIndex, graveless: lastIndex"
    A field with `undefined` is not saved.:
      - "restoreBackup · clause · folders && { folders } → { folders }"
