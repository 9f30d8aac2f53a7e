/**
 * Runs a protocol as an operating-system process: with the system clock, real timers, TCP, and LevelDB for saved data.
 */
export { formatHostPort, type HostPort, parseHostPort } from './addresses.ts';
export type { GossipOptions, GossipTask, JoinOptions, JoinTask } from './api-module.ts';
export { clientAddress, nodeOfClient, splitRouted } from './client-address.ts';
export { realClock } from './clock.ts';
export { type Counters, createCounters, type RejectionReason } from './counters.ts';
export { loadLogStore } from './deployment.ts';
export type { EarlySends } from './early-sends.ts';
export type { EncodedSend } from './encoding-turn.ts';
export type { Failure } from './failure.ts';
export type { Gateway, NodeHandle } from './gateway.ts';
export type { NetworkOptions } from './network.ts';
export { type NodeOptions, type RunningNode, runNode } from './node.ts';
export type { NodeEvent } from './node-events.ts';
export { withLog } from './open-log.ts';
export type { DataFolder, NodeNetwork, Platform } from './platform.ts';
export type { NodeSeal } from './seal/parse-seal.ts';
export { createSeal, keyLength } from './seal/seal.ts';
export type { ShareResult } from './seal/share-collector.ts';
export { describeSystemError, StartError } from './start-error.ts';
export type { LostDiskStatus, StateSummary, Status } from './status.ts';
export type { NodeTimers } from './timers.ts';
export { TurnLoop } from './turn-loop.ts';
