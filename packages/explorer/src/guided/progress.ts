/** Checks `eventually`: ends the faults of a run, and gives each message, timer and client its turn until the check passes. */
import type { Address, Shape } from '@weekend/protocol';
import type { Packet, Random } from '@weekend/simulator';
import type { Driver, Step } from './driver.ts';
import type { Eventually, Stuck } from './model.ts';
import { takeAny } from './random-choices.ts';

/** Returns undefined if the check passes within `maxEvents` events, or if the run fails in another way. */
export function waitForProgress(
  driver: Driver,
  { name, clientsRetry, check }: Eventually<Shape>,
  maxEvents: number,
  random: Random,
): Stuck | undefined {
  const { sim, unsentRequests } = driver;
  endFaults(driver);
  const running = sim.nodes.filter((node) => sim.isUp(node));
  const scheduler = new FairScheduler(driver, running, random);
  for (let events = 0; !driver.hasFailed; events++) {
    const states = running.map((node) => sim.state(node) as object);
    const message = check(states, driver.readPast());
    if (message === undefined && (clientsRetry || unsentRequests.length === 0)) break;
    const steps = scheduler.chooseEvent(events);
    const isIdle = steps.length === 0;
    if (message !== undefined && (isIdle || events >= maxEvents))
      return {
        kind: 'stuck',
        rule: name,
        message,
        run: { steps: sim.turns, trace: sim.trace },
        waitedEvents: events,
        isIdle,
      };
    for (const step of steps) driver.apply(step);
  }
  return undefined;
}

function endFaults({ model, sim, sent }: Driver): void {
  if (model.network !== 'fifo') for (const packet of sent.all) if (!packet.done) sim.drop(packet);
  // No link is cut. This event only marks the end of the faults in the trace.
  sim.heal();
}

/** Without timers, only this delay of the clients moves the clock. */
const clientDelay: Step = { kind: 'wait', duration: 1_000 };

/**
 * Prefers messages to timers, and timers to retries. Timers and retries still get a turn, so that endless messages cannot starve
 * them. The gaps between these turns grow, so that they cannot interrupt each round of a correct protocol.
 */
class FairScheduler {
  readonly #driver: Driver;
  readonly #running: readonly Address[];
  readonly #random: Random;
  readonly #inFlight: Packet<Shape>[] = [];
  #seenMessages = 0;
  /** Both are numbers of events. */
  #nextInterruption = 50;
  #nextRetry = 0;

  constructor(driver: Driver, running: readonly Address[], random: Random) {
    this.#driver = driver;
    this.#running = running;
    this.#random = random;
  }

  /** Returns the steps of the next event, or none if nothing can happen. `events`: the number of events so far. */
  chooseEvent(events: number): Step[] {
    const delivery = events < this.#nextInterruption ? this.#chooseDelivery() : undefined;
    if (delivery) return delivery;
    this.#nextInterruption = events * 1.1 + 50;
    return this.#chooseTimerOrRequest(events) ?? this.#chooseDelivery() ?? [];
  }

  #chooseDelivery(): Step[] | undefined {
    const { sent } = this.#driver;
    this.#inFlight.push(...sent.all.slice(this.#seenMessages));
    this.#seenMessages = sent.all.length;
    while (this.#inFlight.length > 0) {
      const chosen = takeAny(this.#inFlight, this.#random);
      if (chosen.done) continue;
      // With `fifo`, the oldest message of the link arrives instead.
      const [packet = chosen] = sent.waitingOn(chosen.from, chosen.to);
      if (packet !== chosen) this.#inFlight.push(chosen);
      return [{ kind: 'deliver', packet }];
    }
    return undefined;
  }

  #chooseTimerOrRequest(events: number): Step[] | undefined {
    const { injections = [], eventually } = this.#driver.model;
    const requests = eventually?.clientsRetry
      ? injections.filter(({ times }) => times !== 0)
      : this.#driver.unsentRequests;
    const timer = this.#driver.findNextTimer(this.#running);
    const isClientsTurn = requests.length > 0 && (!timer || events >= this.#nextRetry);
    if (!isClientsTurn) return timer && [{ kind: 'timer', node: timer.node }];
    if (eventually?.clientsRetry) this.#nextRetry = events * 1.05 + 10;
    const request: Step = {
      kind: 'request',
      request: this.#random.pick(requests),
      node: this.#random.pick(this.#running),
    };
    return timer ? [request] : [clientDelay, request];
  }
}
