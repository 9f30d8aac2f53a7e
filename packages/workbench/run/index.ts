/**
 * The data of simulated runs, and sessions that control a run. Contains no user interface: the page shows a run, and a
 * worker executes it.
 */
export { type Action, client, type Moment, type UserAction } from './action.ts';
export { decode, encode, type RunAddress } from './address.ts';
export type { Branch } from './branch.ts';
export { keyOf, type Modules, type Needed, needed, type StageModule } from './code.ts';
export { formatAction, type ManualAction } from './format-action.ts';
export type { Frame } from './frame.ts';
export type { RunEvent, RunUpdate } from './run-event.ts';
export { type Hooks, Session } from './session.ts';
export {
  address,
  addresses,
  evenLineup,
  evenSetup,
  type Lineup,
  maxNodes as mostNodes,
  type NetworkName,
  networks,
  type Setup,
  type StageName,
  stageNames,
  type Who,
} from './setup.ts';
export type { EntryView, LogView, LostView, NodeView, PacketView, TimerView, View } from './view.ts';
