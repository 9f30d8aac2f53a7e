/** Limits for connections and messages, in bytes and milliseconds. */

/** The maximum size of a message. */
export const frameLimit = 64 * 1024 * 1024;

/** From this length on, a message is not queued a second time while the connection is congested. */
export const largeMessage = 64 * 1024;

/** The time after which a timer that waits for a large message is checked again. */
export const timerDelay = 100;

/** The interval at which a node saves the position of its disk and those of its peers. */
export const checkpointInterval = 1_000;

/**
 * How long a majority of blank nodes waits for the others, and for a cluster that exists already, before it founds a new one.
 * It is longer than `maxRetryDelay`, so that each running peer has connected.
 */
export const foundingDelay = 1_200;

/** The time limit for the handshake, from the opening of the connection. */
export const handshakeTimeout = 3_000;

/** The maximum number of connections in the handshake. If there are more, the oldest one is closed. */
export const maxUnauthenticatedConnections = 128;

/** The interval of pings to a peer, and the number of unanswered pings after which the connection is closed. */
export const pingInterval = 1_000;
export const maxUnansweredPings = 3;

/** The time after which an incoming connection is closed if nothing arrives, not even a ping. */
export const silenceTimeout = 10_000;

/**
 * The maximum number of messages that wait for a disconnected peer. It is low, because old messages are of little use.
 * If there are more, the oldest are dropped.
 */
export const maxQueuedMessages = 100;

/**
 * The maximum total length of the messages that wait for one peer, in characters. Also applies to a peer that is
 * connected but slow.
 */
export const maxQueuedBytes = 64 * 1024 * 1024;

/** The delay before the second attempt to connect to a peer. It doubles with each attempt, up to the maximum. */
export const minRetryDelay = 50;
export const maxRetryDelay = 1_000;

/** The maximum number of HTTP connections, including idle ones. Further ones are closed at once. */
export const maxHttpConnections = 4_096;

/** The maximum number of requests that wait on one HTTP connection. If there are more, the connection is closed. */
export const maxPipelinedRequests = 1_024;

/**
 * The time limits for the headers of a request, counted from the opening of the connection, and for the whole request.
 */
export const headersTimeout = 5_000;
export const requestTimeout = 30_000;

/** The time after which an idle HTTP connection is closed. It must be longer than that of the clients: 90 s in Go's `DefaultTransport`. */
export const keepAliveTimeout = 120_000;

/**
 * The time limit for a shutdown in milliseconds. Callers usually allow two seconds. Saves that are not on the disk by then are
 * lost, as in a crash.
 */
export const longestShutdown = 1_800;
