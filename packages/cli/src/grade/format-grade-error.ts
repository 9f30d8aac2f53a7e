/** Formats an error that has prevented a grade, for the places that do not print the typed command before it. */
import { t } from '@weekend/messages/t';
import { formatUserError } from '@weekend/system/errors';

export const formatGradeError = (error: Error): string =>
  formatUserError(error, (reason) => t('grade-refused', { reason }));
