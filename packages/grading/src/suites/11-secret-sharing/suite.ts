/** The tests of stage 11, one file per milestone, in the order in which students write the code. */
import type { SecretSharing } from '@weekend/secret-sharing';
import { withStepNotes } from '../../step-notes.ts';
import type { MilestoneTests } from '../../suite.ts';
import { bytes } from './milestones/bytes.ts';
import { limits } from './milestones/limits.ts';
import { perfectSecrecy } from './milestones/perfect-secrecy.ts';
import { polynomials } from './milestones/polynomials.ts';
import { primeField } from './milestones/prime-field.ts';
import { refresh } from './milestones/refresh.ts';
import { slip39 } from './milestones/slip39.ts';
import { splitAndCombine } from './milestones/split-and-combine.ts';
import { createsShares } from './milestones/step-notes.ts';
import type { en } from './texts/en.ts';

export const tests: MilestoneTests<SecretSharing, typeof en> = {
  bytes,
  polynomials,
  'split-and-combine': withStepNotes(splitAndCombine, createsShares),
  limits,
  'perfect-secrecy': perfectSecrecy,
  slip39,
  'prime-field': primeField,
  refresh,
};
