/**
 * The data of simulated runs, and sessions that control a run. Contains no user interface: the page shows a run, and a
 * worker executes it.
 */
export { client, type UserAction } from './action.ts';
export { decode, encode, type RunAddress } from './address.ts';
export { StageError } from './checked-node.ts';
export { keyOf, type Modules, needed, type StageModule } from './code.ts';
export { majorityOf } from './elections.ts';
export type { Frame } from './frame.ts';
export type { RunEvent, RunUpdate } from './run-event.ts';
export { Session } from './session.ts';
export {
  evenLineup,
  type Lineup,
  maxNodes as mostNodes,
  type NetworkName,
  networks,
  type Setup,
  type StageName,
  stageNames,
  type Who,
} from './setup.ts';
export type { LostView, NodeView, PacketView, TimerView, View } from './view.ts';
