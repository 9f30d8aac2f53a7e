/** The `console` of a stage in all graders. Its methods only print, and return nothing. `exercises/console.d.ts` has their types. */

type Method = (...args: unknown[]) => void;

/** The depth of `console.dir` in Node.js. */
const defaultDepth = 2;

/** `printObject` shows `depth` levels of a value. */
export function createConsole(
  print: Method,
  printObject: (value: unknown, depth: number) => void,
): Readonly<Record<string, Method>> {
  const counts = new Map<unknown, number>();
  const printing = ['log', 'info', 'warn', 'error', 'debug', 'trace', 'dirxml', 'table'];
  const silent = ['groupEnd', 'time', 'clear'];
  const group: Method = (...label) => {
    if (label.length > 0) print(...label);
  };
  // A stage has no real clock, so a timer prints no duration.
  const timeLog: Method = (label = 'default', ...args) => print(`${String(label)}: -`, ...args);
  return Object.freeze<Record<string, Method>>({
    ...Object.fromEntries(printing.map((name) => [name, print])),
    ...Object.fromEntries(silent.map((name) => [name, () => {}])),
    group,
    groupCollapsed: group,
    timeLog,
    timeEnd: timeLog,
    dir(value, options) {
      const { depth = defaultDepth }: { depth?: unknown } = Object(options);
      printObject(value, depth === null ? Number.POSITIVE_INFINITY : Number(depth));
    },
    assert(condition, ...args) {
      if (!condition)
        print(typeof args[0] === 'string' ? `Assertion failed: ${args.shift()}` : 'Assertion failed', ...args);
    },
    count(label = 'default') {
      counts.set(label, (counts.get(label) ?? 0) + 1);
      print(`${String(label)}: ${counts.get(label)}`);
    },
    countReset: (label = 'default') => void counts.delete(label),
  });
}
