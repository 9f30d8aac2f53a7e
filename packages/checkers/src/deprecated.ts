/** Earlier names of this package's exports. They keep working. */
export {
  /** @deprecated Use `LogFormat`. */
  type LogFormat as Vocabulary,
  /** @deprecated Use `pairEvents`. */
  pairEvents as paired,
} from './event.ts';
export {
  /** @deprecated Use `parseEvents`. */
  parseEvents as eventsOf,
} from './read/read-history.ts';
