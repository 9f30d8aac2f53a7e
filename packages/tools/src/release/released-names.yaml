# The names of all releases. Add the new names at each release, and never remove one.
npm scripts: bench book boundaries format gauntlet lint manual mutants prepare release soak start stubs test test:nodes
  test:packages typecheck unused
"@weekend/checkers": Access Anomaly BadPattern Budget CausalLevel Completion DetectedLog Event Evidence Growth History
  Illegal IsolationLevel KvInput KvOutput Level Log LogFormat Model Ok Operation RegisterInput RegisterOutput
  SessionGuarantee Transaction TransactionAccess TransactionModel TransactionVerdict Unknown Value Verdict Vocabulary
  causal check convergent decodeText detectLog eventsOf isolationLevels judgeTransactions keyValueStore
  keyedRegisterModel kvLog kvModel levels linearizable pairEvents paired parseEvents picture readTransactions register
  registerLog registerModel sequential session sessionGuarantees transactionModels useLanguage
"@weekend/checkers/suite": CheckerCase RegisterHistory checkersSuite failedCases
"@weekend/client": Client ClientOptions NotDone OutcomeUnknown Pair ReadOptions RequestFailed WriteOutcomeUnknown connect
"@weekend/client/gateway": Asker ClientFrame Found FrameReader LeaderInfo LockResult News NotDone OutcomeUnknown
  OversizedFrame ReadResult Refused RejectedRequest RequestFailed RequestRefused Requests RetryingClient Road Transport
  WriteOutcomeUnknown WriteResult Written clientFrameLimit frameOf upgradeName upgradePath
"@weekend/concurrency": Account BusyWaitError Cell Channel Concurrency DeadlockError Future HeldForever Millis Mutex
  NobodyRuns Received Release Task VirtualWorld Workers World allCoroutinesBlocked everybodyWaits
"@weekend/concurrency/elsewhere": Elsewhere RemoteCoroutines aMoment allCoroutinesBlocked everybodyWaits flushMicrotasks
  registerRemoteCoroutines runsElsewhere
"@weekend/concurrency/watched-counter": Access CounterObserver Keeper ObservedCounter WatchedCounter
"@weekend/concurrency/speed-up": Measured amdahl asSvg asText measure
"@weekend/consistency": Causal CausalState ClockOrder Consistency ConsistencyModel Eventual EventualState Forward Get
  Gossip History Key Operation Ordered PendingWrite PrimaryBackup PrimaryState Put Refused RegisterInput Replicate
  Replicated Reply Sequential SequentialState SessionGet SessionPut SessionReply Update Value VectorClock Version View
  Write causalNode eventualNode formatCausal formatEventual formatPrimary formatSequential gossipInterval primaryNode
  sequentialNode tellCausal tellEventual tellPrimary tellSequential
"@weekend/gossip": Choose Command Coordinate CoordinateState Coordinates EventUpdate Gossip Member MemberUpdate
  Membership Message Relay State Status Update changeHealthScore formatGossip gossipNode indirectProbes
  initialCoordinates initialState liveMembers maxError minHeight probeInterval probeTimeout pushPullInterval
  remainingSuspicion retransmitLimit statuses suspicionTimeout updatesPerMessage
"@weekend/log-store": ChunkStore ChunkedField ChunkedLog ClearableStore LogStore OpenedLog Operation OrderedStore Range
  Saved WriteOptions checksum chunkedLogStore compactingLogStore crc32
"@weekend/protocol": Address BrokenContract Call Carried Changes ContractViolation EffectEvent FaultEvent Millis
  NotWritten Protocol Sent Shape Tail TimerChange Trace TraceEvent TracedMessage Turn TurnEvent Untimed UntimedEvent
  World applyChanges applySaves checkHandlers copy copyPlainData difference exportOf findDifference findNonPlainValue
  inspected isTail notPlain notWritten perform runHandler stageExportName
"@weekend/protocol/runtime.suite": Cluster Running RuntimeUnderTest runtimeSuite
"@weekend/raft": Answer AppendEntries AppendEntriesReply Ask Candidate ChangeMembers ClientOperation Command
  Configuration ConfirmLeader ConfirmLeaderReply Durable Election Entry Follower Grave Index InstallSnapshot
  InstallSnapshotReply Invariant KeyOperation KeyValue KeyVerb KvState Leader LockAnswer LockCommand LockOperation
  LockRequest LockSession LockSupport Locks Log Machine Members Membership Message NewLockSession NodeLimits NodeReply
  OperationError Pair Past PreVote PreVoteReply Propose ProposeMembers Raft Read ReadMode Replication Reply Request
  RequestId RequestVote RequestVoteReply Role Session Snapshot SnapshotHeader SnapshotRequest Snapshots Stages State
  StateMachine Term Tombstone TooLarge Violation WaitingRead WaitingWrite Write bootedState drawRaft electionSafety
  electionTimeout emptyKeyValueStore emptyKv emptyMachine encodeMachine entriesAfter formatRaft formerMembers
  heartbeatInterval heartbeatOnlyReplication heartbeatsOnly lastIndex lastTerm leaderAppendOnly leaderCompleteness
  logAfter logMatching machineOf membersAt noClients noPast raftNode raftRenderer replaceAfter sorted stateMachineSafety
  tellRaft termAt termRanges
"@weekend/raft/deploy": StageFiles addresses chunkedField deploy describe earlySends isValidMessage
"@weekend/scheduling": CommitMode Machine Placement Scheduling Task
"@weekend/scheduling/packing": Cell Packing compactCell drawCell emptyMachine pack takeEmptiest takeRandom
"@weekend/scheduling/sparrow": Job Workload batchSampling drawJobs drawWorkers perTaskSampling publishedWorkload
  randomPlacement runCentral runLateBinding runSampling
"@weekend/secret-sharing": Byte Point SecretSharing Share
"@weekend/secret-sharing/field": combine divide evaluate interpolate multiply split xOf
"@weekend/secret-sharing/student-functions": Problem SplitOptions SplitResult StudentFunctions WrongResult combineShares loadStudentFunctions splitSecret
"@weekend/simulator": Armed ClockSetting CompletedTurn Crash CrashPoint Failure Fault FaultKind Limits Network Options
  Packet PlanOptions Random Simulation Stopped TimedFault allFaultKinds randomPlan reliableNetwork simulate
  unreliableNetwork
"@weekend/simulator/queue": Queue
"@weekend/simulator/shrink": Budget ReplayRun Script ScriptStep minimizeList replayScript shrink
weekend status: --help --json
weekend grade: --format --help --json --lineup --seed --seeds --submission
weekend replay: --blame --help --html --json --lineup --milestone --plain --seed --steps --submission
weekend check: --help --json --level --model --picture --steps
weekend watch: --help --submission
weekend hint: --all --help --json
weekend diff: --against --help --json
weekend reset: --help --json
weekend catch-up: --help --json --mine
weekend undo: --help --json --list
weekend cluster: --help
weekend cluster up: --base-port --bootstrap-expect --help --json --lineup --runtime --sealed --shares --threshold
weekend cluster status: --follow --help --json
weekend cluster logs: --follow --help
weekend cluster add: --help
weekend cluster kill: --help
weekend cluster start: --help
weekend cluster pause: --help
weekend cluster resume: --help
weekend cluster remove: --help
weekend cluster replace: --help
weekend cluster unseal: --help
weekend cluster partition: --help
weekend cluster heal: --help
weekend cluster scenario: --base-port --help --json --lineup --nodes --runtime
weekend cluster down: --help
weekend gossip: --help
weekend gossip join: --help --key-file --lineup --listen --name
weekend gossip members: --help --json --name
weekend gossip event: --help --name
weekend gossip rtt: --help --json --name
weekend gossip leave: --help --name
weekend gossip scenario: --base-port --help --lineup
weekend bench: --help
weekend bench watch: --help --json --saves --stage
weekend bench cluster: --fail-overs --help --json --lineup --no-etcd --nodes --seconds
weekend class: --help
weekend class grade: --csv --help --html --jobs --json --no-docker --out --roster --seed --stage --swarm
weekend class gradescope: --help --stage
weekend class board: --help --lan --port
weekend secret: --help
weekend secret split: --help --lineup --out --shares --threshold
weekend secret combine: --help --lineup
weekend workbench: --help --open --port
weekend join: --help --name
weekend leave: --help
weekend unlock: --help
weekend kit: --help --json --platforms
weekend doctor: --help --json
status --json: stages stages.core stages.graded stages.milestones stages.milestones.id stages.milestones.points
  stages.milestones.state stages.milestones.title stages.passed stages.points stages.points.earned
  stages.points.possible stages.stage stages.stub stages.title
grade --json: compiles milestones milestones.failure milestones.failure.hint milestones.failure.kind
  milestones.failure.message milestones.failure.mistake milestones.failure.mistake.id milestones.failure.mistake.values
  milestones.failure.replay milestones.failure.rule milestones.failure.story milestones.id milestones.ms
  milestones.passed milestones.points milestones.title ms passed points points.earned points.possible stage submission
replay --json: compiles milestones milestones.failure milestones.failure.hint milestones.failure.kind
  milestones.failure.message milestones.failure.mistake milestones.failure.mistake.id milestones.failure.mistake.values
  milestones.failure.replay milestones.failure.rule milestones.failure.steps milestones.failure.steps.at
  milestones.failure.steps.changes milestones.failure.steps.changes.after milestones.failure.steps.changes.before
  milestones.failure.steps.changes.path milestones.failure.steps.effects milestones.failure.steps.event
  milestones.failure.steps.node milestones.failure.steps.state milestones.failure.steps.text milestones.failure.story
  milestones.id milestones.ms milestones.passed milestones.points milestones.title ms passed points points.earned
  points.possible stage submission
diff --json: against name patch same stage
milestones of concurrency: amdahl at-most channel future long-loop lost-update mutex one-after-another shared-counter two-locks workers
milestones of consistency: causal-delivery gossip-converges is-linearizable local-reads newest-version one-order
  session-guarantees strongest-model through-the-primary vector-clocks
milestones of election: election-timer elects-and-stays majority newer-term one-vote-a-term pre-vote random-faults
  stand-for-election survives-crashes up-to-date-log yields-to-the-leader storms
milestones of log-replication: appends-what-is-new commits-by-majority consistency-check fast-backtracking
  follower-commits leader-appends message-overhead only-its-own-term random-faults repairs-logs sends-what-is-missing
  small-saves unordered-messages storms thrift any-conversation
milestones of kv-store: answered-when-applied compare-and-set confirmed-reads default-reads exactly-once five-nodes
  histories indexes leadership-lost lists-and-deletes new-leader-reads same-state-machine stale-read-story stale-reads
  transactions one-machine once-and-for-all
milestones of log-store: all-or-nothing close crash-again damaged-middle disk-full durable group-commit large-log
  list-tails save-and-restore save-order torn-tail tails order
milestones of snapshots: chunks compaction content install last-included outdated-snapshot random-faults restart
milestones of membership: current-members disruptive-servers learners-first majority-of-voters one-at-a-time
  own-term-first random-faults removed-leader
milestones of gossip: dissemination events-and-leave indirect-ping lifeguard ping-and-ack precedence random-faults refutation round-robin
milestones of coordinates: adjustment cloud-regions confidence distance height invalid-data latency-filter random-direction spring
milestones of secret-sharing: bytes limits perfect-secrecy polynomials prime-field refresh slip39 split-and-combine
milestones of scheduling: affinity batch-sampling bin-packing few-candidates late-binding one-pass optimistic-commit preemption
routes of api: /v1/kv /v1/operator/raft/peer /v1/session/create /v1/session/destroy
  /v1/session/info /v1/session/list /v1/session/node /v1/session/renew /v1/status/leader /v1/status/peers
  /v1/txn
routes of process: /events /healthz /metrics /status /unseal
routes of progress-board: / /api/board /api/join /api/remove /api/report /board.css /board.js /events
sorted of @weekend/raft: find placeOf put remove under
