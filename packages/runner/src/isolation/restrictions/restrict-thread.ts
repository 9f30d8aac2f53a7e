/**
 * Applies the restrictions in a thread. The thread imports this module before a submission. The URL of the import contains the
 * path of the submission.
 */
import { applyRestrictions, parseModuleUrl } from './restrictions.ts';

await applyRestrictions(parseModuleUrl(import.meta.url));
