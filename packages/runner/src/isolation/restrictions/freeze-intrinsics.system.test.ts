import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';

/** Runs code in a restricted process and returns its output. */
function runRestricted(code: string, flags: string[] = []): string {
  const module = JSON.stringify(new URL('./restrictions.ts', import.meta.url).href);
  const program = `import { applyRestrictions } from ${module}; import vm from 'node:vm'; await applyRestrictions({ file: process.execPath, imports: [] }); ${code}`;
  return execFileSync(process.execPath, [...flags, '--input-type=module', '-e', program], { encoding: 'utf8' }).trim();
}

test('every built-in object that a stage can reach is frozen', () => {
  const output = runRestricted(`
    const names = vm.runInNewContext('Object.getOwnPropertyNames(globalThis)');
    const samples = [[].keys(), [].keys().drop(1), Iterator.from({ next() {} }), ''[Symbol.iterator](), ''.matchAll(/a/g),
      new Map().values(), new Set().values(), function* () {}, async function () {}, async function* () {}];
    const globals = names.filter((name) => !['globalThis', 'console', 'Proxy'].includes(name));
    const all = new Set([...globals.map((name) => globalThis[name]), ...samples.map(Object.getPrototypeOf), ({}).toString]);
    for (const each of all) {
      if (Object(each) !== each) continue;
      all.add(Object.getPrototypeOf(each));
      for (const key of Reflect.ownKeys(each))
        for (const part of Object.values(Object.getOwnPropertyDescriptor(each, key))) all.add(part);
    }
    console.log(all.size > 1000, [...all].filter((each) => !Object.isFrozen(each)));`);
  expect(output).toBe('true []');
});

test('an object can still override inherited fields', () => {
  const code = `console.log(Object.assign(new TypeError(), { name: 'a' }).name, Object.assign({}, { constructor: 1 }).constructor)`;
  expect(runRestricted(code)).toBe('a 1');
});

test('each function of Temporal.Now reads the clock of Date, in the given time zone', { tags: ['temporal'] }, () => {
  const output = runRestricted(`
    const { advanceDate } = await import(${JSON.stringify(new URL('./jumping-date.ts', import.meta.url).href)});
    const { Now, Instant } = Temporal;
    const zone = 'Pacific/Kiritimati';
    const read = () => [Now.instant(), Now.zonedDateTimeISO(), Now.plainDateTimeISO(zone), Now.plainDateISO(zone)];
    const before = read();
    advanceDate();
    const [first, after, time, last] = [Date.now(), read(), Now.plainTimeISO(zone), Date.now()];
    const times = [after[0], after[1], after[2].toZonedDateTime(zone), after[3].toZonedDateTime({ timeZone: zone, plainTime: time })];
    console.log(
      after.every((each, i) => each.since(before[i]).total('days') >= 1),
      times.every(({ epochMilliseconds }) => first <= epochMilliseconds && epochMilliseconds <= last),
      after[1].timeZoneId === Now.timeZoneId(),
      new Date(0).toTemporalInstant() instanceof Instant,
    );`);
  expect(output).toBe('true true true true');
});

test('console.log shows the content of a value of Temporal, and other objects as before', {
  tags: ['temporal'],
}, () => {
  const code = 'console.log(Temporal.Instant.fromEpochMilliseconds(0), { term: 1 });';
  expect(runRestricted(code)).toContain('1970-01-01T00:00:00Z { term: 1 }');
});

test('without Temporal, Date works, and a use of Temporal is explained', () => {
  const code = `try { Temporal.Now.instant(); } catch (error) { console.log(error.message); } console.log(Date.UTC(1970, 0, 2))`;
  expect(runRestricted(code, ['--no-harmony-temporal'])).toMatch(/Temporal\.Now.*does not have Temporal.*\n86400000$/s);
});
