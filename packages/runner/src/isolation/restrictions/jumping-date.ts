/**
 * The clock of a submission's `Date` and `Temporal.Now`. It jumps ahead before each handler call, so two calls never read the same time.
 * With the real clock, a handler that stores the time would fail only if the clock ticked between its two runs, and its points would vary.
 */
/// <reference lib="esnext.temporal" />

const RealDate: DateConstructor = Date;

/** A day, an hour, a minute and a second, because a handler may store only one part of the time. */
const jumpMs: number = (86_400 + 3_600 + 60 + 1) * 1_000;

let aheadMs = 0;

export function advanceDate(): void {
  aheadMs += jumpMs;
}

const now = (): number => RealDate.now() + aheadMs;

/** Returns a frozen replacement for the global `Date`. */
export function createJumpingDate(): unknown {
  function JumpingDate(...args: unknown[]): unknown {
    if (!new.target) return new RealDate(now()).toString();
    return Reflect.construct(RealDate, args.length > 0 ? args : [now()], new.target);
  }
  const { prototype, parse, UTC } = RealDate;
  return Object.freeze(Object.assign(JumpingDate, { prototype, parse, UTC, now: Object.freeze(now) }));
}

/** Returns a frozen replacement for the global `Temporal`. */
export function createJumpingTemporal(): unknown {
  const { timeZoneId } = Temporal.Now;
  const instant = (): Temporal.Instant => Temporal.Instant.fromEpochMilliseconds(now());
  const zoned = (zone: Temporal.TimeZoneLike = timeZoneId()) => instant().toZonedDateTimeISO(zone);
  const Now: typeof Temporal.Now = {
    timeZoneId,
    instant,
    zonedDateTimeISO: zoned,
    plainDateTimeISO: (zone) => zoned(zone).toPlainDateTime(),
    plainDateISO: (zone) => zoned(zone).toPlainDate(),
    plainTimeISO: (zone) => zoned(zone).toPlainTime(),
  };
  for (const each of [Now, ...Object.values(Now)]) Object.freeze(each);
  return Object.freeze(
    Object.create(Object.prototype, { ...Object.getOwnPropertyDescriptors(Temporal), Now: { value: Now } }),
  );
}
