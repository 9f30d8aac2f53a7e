/** Creates the error for a goal that no run reaches. It shows a run without faults, because a fault could explain any run. */
import type { Shape } from '@weekend/protocol';
import { type Simulation, simulate } from '@weekend/simulator';
import { formatShortRun } from '@weekend/trace-view/text';
import type { Model } from '../guided/model.ts';
import { listRequests } from '../options.ts';
import { fireNextTimer } from '../random-runs.ts';
import { withRecording } from '../run.ts';

const maxEvents = 30;

export function createGoalError(goal: string, checked: string, { nodes, injections = [] }: Model): Error {
  const run = withRecording(true, () => {
    const sim = simulate({ nodes, seed: 1, network: 'by hand', record: true });
    const requests = listRequests(injections);
    let events = 0;
    while (events < maxEvents && runNextEvent(sim, requests)) events += 1;
    const end = events < maxEvents ? 'Nothing more happens.' : '…';
    return [...formatShortRun(sim.trace, { marksLastCall: false }), `      ${end}`];
  });
  return new Error(
    [
      `No checked run reaches the goal "${goal}". Checked: ${checked}. This is a run without faults:`,
      ...run,
      'A test does not check types. To find a misspelled kind or field, run: npx tsc -p exercises',
    ].join('\n'),
  );
}

/** Delivers the oldest message, or else the next request, or else fires the next timer. Returns false if nothing is left. */
function runNextEvent(sim: Simulation<Shape>, requests: ReturnType<typeof listRequests<Shape>>): boolean {
  const request = sim.packets.length === 0 ? requests.shift() : undefined;
  if (request) sim.inject(request.from, request.to ?? sim.nodes[0] ?? '', request.message);
  const [packet] = sim.packets;
  const timers = sim.nodes.flatMap((node) => sim.timers(node).map(({ due }) => ({ node, due })));
  const [timer] = timers.sort((a, b) => a.due - b.due);
  if (packet) sim.deliver(packet);
  else if (timer) fireNextTimer(sim, timer.node);
  return !sim.failure && (packet ?? timer) !== undefined;
}
