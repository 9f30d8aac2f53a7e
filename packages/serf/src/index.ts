/** Runs stage 09 in a real cluster, with the protocol of memberlist and Serf. */
export { isUsableName } from './address-book.ts';
export { eventSize, maxEventSize } from './event-fields.ts';
export { LineLog } from './line-log.ts';
export { SerfMember } from './member.ts';
export { SerfAgent } from './serf-agent.ts';
export type { ClusterView } from './view.ts';
