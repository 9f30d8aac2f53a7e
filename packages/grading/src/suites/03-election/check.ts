/** Reports the mistakes of stage 03. */

import { type Check, type CreateFailure, createCheck, createFailure, type MistakeRules } from '../../check.ts';
import { en } from './texts/en.ts';

/** The mistakes that do not fail each milestone that finds them. These rules decide points. */
const mistakeRules: MistakeRules<typeof en> = {
  'heartbeat-without-effect': () => ({ isNote: true }),
  'repeated-request-refused': () => ({ isNote: true }),
  'refusal-not-sent': () => ({ isNote: true }),
  'wrong-leader': ({ found, isAfterVote }) => ({ isNote: found === null && isAfterVote === true }),
  'same-timeout': ({ isDeposed }) => ({ isNote: isDeposed === true }),
  'leader-lost': () => ({ onlyIn: 'elects-and-stays' }),
  'refused-but-saved': () => ({ onlyIn: 'one-vote-a-term' }),
  'reply-with-wrong-term': () => ({ onlyIn: 'one-vote-a-term' }),
};

export const check: Check<typeof en> = createCheck(en, mistakeRules);

export const failure: CreateFailure<typeof en> = createFailure(en, mistakeRules);
