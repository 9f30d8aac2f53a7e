/** Reports the mistakes of stage 04. */

import { type Check, type CreateFailure, createCheck, createFailure, type MistakeRules } from '../../check.ts';
import { en } from './texts/en.ts';

/** The mistakes that do not fail each milestone that finds them. These rules decide points. */
const mistakeRules: MistakeRules<typeof en> = {
  'wrong-commit-index': ({ found, expected }) => (found < expected ? { onlyIn: 'follower-commits' } : {}),
  'commit-delayed': () => ({ onlyIn: 'follower-commits', isNote: true }),
  'no-reply': () => ({ onlyIn: 'consistency-check' }),
  'reply-with-wrong-term': () => ({ onlyIn: 'consistency-check' }),
  'conflict-not-before': () => ({ onlyIn: 'consistency-check' }),
  'conflict-with-wrong-term': () => ({ onlyIn: 'consistency-check' }),
  'entries-sent-again': () => ({ onlyIn: 'message-overhead' }),
};

export const check: Check<typeof en> = createCheck(en, mistakeRules);

export const failure: CreateFailure<typeof en> = createFailure(en, mistakeRules);
