/** Translates the errors of the progress board. */
import { t } from '@weekend/messages/t';
import type { BoardError } from '../member.ts';

/** Returns the board's English message if the id is missing or unknown, because the board may run another release. */
export function translateBoardError({ reason, message }: BoardError): string {
  switch (reason?.id) {
    case 'invalid-name':
      return t('refused-name');
    case 'too-many-requests':
      return t('refused-often');
    case 'too-many-joins':
      return t('refused-many');
    case 'wrong-code':
      return t('refused-code');
    case 'not-joined':
      return t('refused-unknown');
    case 'full':
      return t('refused-full', { count: reason.count });
    case 'not-a-board':
      return t('refused-elsewhere', { place: reason.place });
    case 'no-response':
      return t('refused-silent', { place: reason.place });
    default:
      return message;
  }
}
