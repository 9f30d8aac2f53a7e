/**
 * The functions that a stage may call besides those of the JavaScript language. For everything else, it uses its `World`.
 */
declare const console: Record<
  | 'log'
  | 'info'
  | 'warn'
  | 'error'
  | 'debug'
  | 'trace'
  | 'dir'
  | 'dirxml'
  | 'table'
  | 'assert'
  | 'count'
  | 'countReset'
  | 'group'
  | 'groupCollapsed'
  | 'groupEnd'
  | 'time'
  | 'timeLog'
  | 'timeEnd'
  | 'clear',
  (...args: unknown[]) => void
>;
declare function structuredClone<Value>(value: Value): Value;
