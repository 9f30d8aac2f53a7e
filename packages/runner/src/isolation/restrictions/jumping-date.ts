/**
 * The `Date` that a submission sees. It jumps ahead before each handler call, so two calls never read the same time. With the
 * real `Date`, a handler that stores the time would fail only if the clock ticked between its two runs, and its points would vary.
 */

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
