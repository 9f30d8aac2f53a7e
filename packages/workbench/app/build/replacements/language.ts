/** Replaces `@weekend/messages/language`, which reads environment variables. */
import type { Language } from '@weekend/messages/language';
import { language as pageLanguage } from '../../messages/words.ts';

export const language = (): Language => pageLanguage.peek();
