/** The mistakes of stage 02 that do not fail each milestone that finds them. These rules decide points. */
import type { MistakeRules } from '../check.ts';
import type { en } from './texts/en.ts';

export const mistakeRules: MistakeRules<typeof en> = {
  'clock-not-new': () => ({ isNote: true }),
  'put-returned-value': () => ({ isNote: true }),
};
