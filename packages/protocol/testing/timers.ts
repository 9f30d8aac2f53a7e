/** Tests the timers and the clock of a runtime. Timers can be late on a busy machine, but never early. */
import { firedBy, probe, type RuntimeTest, withCluster } from './test-runtime.ts';

export function timerSuite({ runtime, describe, test, expect }: RuntimeTest): void {
  const names = (fired: { timer: string }[]) => fired.map(({ timer }) => timer);

  describe('a timer', () => {
    test('fires once', async () => {
      const fired = await firedBy(runtime, (world) => {
        world.setTimer('once', 5);
        world.setTimer('end', 100);
      });
      expect(names(fired)).toEqual(['once', 'end']);
    });

    test('that is restarted with a longer delay uses the new delay', async () => {
      const fired = await firedBy(runtime, (world) => {
        world.setTimer('again', 5);
        world.setTimer('again', 60);
        world.setTimer('end', 150);
      });
      expect(names(fired)).toEqual(['again', 'end']);
      expect(Number(fired[0]?.after) >= 60).toEqual(true);
    });

    test('that is restarted with a shorter delay uses the new delay', async () => {
      const fired = await firedBy(runtime, (world) => {
        world.setTimer('again', 200);
        world.setTimer('between', 100);
        world.setTimer('end', 300);
        world.setTimer('again', 5);
      });
      expect(names(fired)).toEqual(['again', 'between', 'end']);
    });

    test('that is restarted in a later turn counts from there', async () => {
      const fired = await firedBy(
        runtime,
        (world) => {
          world.setTimer('touch', 20);
          world.setTimer('again', 60);
        },
        (timer, world) => {
          if (timer === 'touch') world.setTimer('again', 100);
          if (timer === 'again') world.setTimer('end', 100);
        },
      );
      expect(names(fired)).toEqual(['touch', 'again', 'end']);
      expect(Number(fired[1]?.after) >= 120).toEqual(true);
    });

    test('does not fire after it was cleared, in the same turn or later', async () => {
      const fired = await firedBy(
        runtime,
        (world) => {
          world.setTimer('at once', 5);
          world.clearTimer('at once');
          world.setTimer('later', 60);
          world.setTimer('touch', 5);
          world.setTimer('end', 150);
        },
        (timer, world) => {
          if (timer === 'touch') world.clearTimer('later');
        },
      );
      expect(names(fired)).toEqual(['touch', 'end']);
    });

    test('can be cleared when it is not running, and set again afterwards', async () => {
      const fired = await firedBy(runtime, (world) => {
        world.clearTimer('never set');
        world.setTimer('back', 5);
        world.clearTimer('back');
        world.setTimer('back', 5);
        world.setTimer('end', 100);
      });
      expect(names(fired)).toEqual(['back', 'end']);
    });

    test('does not survive a crash', async () => {
      const fired: string[] = [];
      let boots = 0;
      const node = probe({
        start(_me, _peers, _saved, world) {
          boots++;
          world.setTimer(boots === 1 ? 'of the first life' : 'of the second life', boots === 1 ? 50 : 200);
          return {};
        },
        onTimer(_state, timer) {
          fired.push(timer);
          return undefined;
        },
      });
      await withCluster(runtime, { n1: node }, async (cluster) => {
        await cluster.until(() => boots === 1);
        await cluster.crash('n1');
        await cluster.restart('n1');
        await cluster.until(() => fired.includes('of the second life'));
      });
      expect(fired).toEqual(['of the second life']);
    });

    test('waits for a new random time in its range, and never fires early', async () => {
      const waited: number[] = [];
      let setAt = 0;
      await firedBy(
        runtime,
        (world) => {
          setAt = world.now;
          world.setTimer('drawn', 1, 40);
        },
        (_timer, world) => {
          waited.push(world.now - setAt);
          setAt = world.now;
          if (waited.length < 20) world.setTimer('drawn', 1, 40);
          else world.setTimer('end', 0);
        },
      );
      expect(waited.slice(0, 20).every((time) => time >= 1)).toEqual(true);
      // Expects different delays. With equal delays, elections could end in a tie forever.
      expect(new Set(waited.slice(0, 20).map((time) => Math.floor(time / 8))).size > 1).toEqual(true);
    });
  });

  describe('the clock', () => {
    test('does not change during a turn and never goes backwards', async () => {
      const seen: number[] = [];
      let stoodStill = true;
      await firedBy(
        runtime,
        (world) => world.setTimer('tick', 0, 3),
        (timer, world) => {
          seen.push(world.now);
          for (let i = 0; i < 1000; i++) stoodStill &&= world.now === seen.at(-1);
          if (timer === 'tick') world.setTimer(seen.length < 50 ? 'tick' : 'end', 0, 3);
        },
      );
      expect(stoodStill).toEqual(true);
      expect(seen.every((now, i) => i === 0 || now >= Number(seen[i - 1]))).toEqual(true);
    });
  });
}
