/** Tests the suite of stage 09 with the reference, wrong solutions, and unusual but correct ones. */
import { solutionSuite } from '@weekend/grading/solution.suite';
import { gossip as reference } from './gossip.ts';

const first = ['onPing', 'onProbe', 'onAck'] as const;
const indirect = [...first, 'onProbeTimeout', 'onIndirectPing'] as const;
const suspicion = [...indirect, 'onUpdate', 'onSuspicionTimeout'] as const;

await solutionSuite({
  stage: 'gossip',
  reference,
  folder: import.meta.dirname,
  seeds: { reference: 200, variants: 50 },
  growing: [
    [first, ['ping-and-ack', 'round-robin']],
    [indirect, ['ping-and-ack', 'indirect-ping', 'round-robin']],
    [suspicion, ['ping-and-ack', 'indirect-ping', 'round-robin', 'precedence', 'refutation']],
    [
      [...suspicion, 'selectUpdates'],
      [
        'ping-and-ack',
        'indirect-ping',
        'round-robin',
        'precedence',
        'refutation',
        'dissemination',
        'random-faults',
        'lifeguard',
      ],
    ],
  ],
  random: 'gives-up-on-troubled-members',
});
