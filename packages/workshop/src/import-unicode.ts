/** Lets this thread import a student's file in UTF-16, as the grader does. */
import { readFileSync } from 'node:fs';
import { registerHooks } from 'node:module';
import { decodeUnicode, utf16Of } from './decode-unicode.ts';

const frameworkUrl = new URL('../../', import.meta.url).href;

registerHooks({
  load(url, context, next) {
    const canBeOwn = /^file:.*\.m?ts$/.test(url) && !url.startsWith(frameworkUrl);
    const bytes = canBeOwn ? readFileSync(new URL(url)) : undefined;
    if (!bytes || !utf16Of(bytes)) return next(url, context);
    return { format: 'module-typescript', source: decodeUnicode(bytes), shortCircuit: true };
  },
});
