/** Stage 11: secret sharing (Shamir 1979), with the layout and the limits of HashiCorp Vault. */
import type { SecretSharing } from '@weekend/secret-sharing';
import type { StageDefinition } from '../../stage-definition.ts';
import { en } from './texts/en.ts';
import { ja } from './texts/ja.ts';

export const secretSharing = {
  folder: '11-secret-sharing',
  imports: ['@weekend/protocol', '@weekend/secret-sharing'],
  handlers: [
    'evaluateModulo',
    'recoverModulo',
    'multiply',
    'divide',
    'evaluate',
    'interpolate',
    'split',
    'combine',
    'refresh',
  ],
  points: {
    bytes: 15,
    polynomials: 15,
    'split-and-combine': 15,
    limits: 10,
    'perfect-secrecy': 15,
    slip39: 10,
    'prime-field': 10,
    refresh: 10,
  },
  mainPath: {
    milestones: ['bytes', 'polynomials', 'split-and-combine', 'limits', 'perfect-secrecy', 'slip39'],
    handlers: ['multiply', 'divide', 'evaluate', 'interpolate', 'split', 'combine'],
  },
  beforeStep: { limits: 'no-error', 'perfect-secrecy': 'wrong-random-use' },
  texts: { en, ja },
  loadTests: async () => (await import('./suite.ts')).tests,
} satisfies StageDefinition<SecretSharing, typeof en>;
