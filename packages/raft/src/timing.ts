/** The intervals of a node in milliseconds. For Raft itself: Broadcast time ≪ election timeout ≪ time between failures (§5.6, §9.3). */

/** Each election timeout is a new random value in this range (§9.3). */
export const electionTimeout = { min: 150, max: 300 };

/** How often a leader sends heartbeats: three times within the shortest election timeout. */
export const heartbeatInterval = 50;

/** The time between two parts of a snapshot that a node writes. Clients' writes continue in between. A part has about 1 MB. */
export const writePartInterval = 10;

/**
 * Returns the minimum time between two parts of 1 MB that a leader sends to a node which needs its snapshot or is not a voter yet.
 * It is 50 ms of real time with any timeout factor, because the node must receive data faster than the clients write it.
 */
export const catchUpInterval = (timeoutFactor = 1): number => 50 / timeoutFactor;

/** The time without a reply after which a leader sends only heartbeats to a node. */
export const silenceTimeout = 200;

/** The time without replies of a majority after which a leader steps down. Replies wait for a disk, which may need as long. */
export const quorumTimeout = 2_000;

/** The time without a heartbeat after which a follower that starts no election no longer knows a leader. */
export const leaderSilenceTimeout = 1_000;

/** How long a lock entry waits for its commit before the time of sessions and lock delays stands still. */
export const lateCommitTime = 250;

/** The default number of applied entries after which a node compacts its log. */
export const defaultCompactAfter = 10_000;
