/** Formats the end of `weekend check --help`: a short history, and the page that describes the formats. */
import { t } from '@weekend/messages/t';

export const formatHistoryHelp = (): string => `
${t('help-check-example')}
  {"process": 0, "type": "invoke", "f": "write", "key": "x", "value": 3}
  {"process": 0, "type": "ok", "f": "write", "key": "x", "value": 3}

${t('help-check-page')}`;
