/** Earlier names of this package's exports. They keep working. */
export type {
  /** @deprecated Use `CompletedTurn`. */
  CompletedTurn as Taken,
} from './cluster.ts';
export type {
  /** @deprecated Use `FaultKind`. */
  FaultKind as Sort,
} from './fault-plan.ts';
export {
  /** @deprecated Use `allFaultKinds`. */
  allFaultKinds as allSorts,
} from './fault-plan.ts';
export type {
  /** @deprecated Use `CrashPoint`. */
  CrashPoint as Aim,
  /** @deprecated Use `TimedFault`. */
  TimedFault as Mishap,
} from './faults.ts';
export {
  /** @deprecated Use `reliableNetwork`. */
  reliableNetwork as calm,
  /** @deprecated Use `unreliableNetwork`. */
  unreliableNetwork as rough,
} from './network-settings.ts';
