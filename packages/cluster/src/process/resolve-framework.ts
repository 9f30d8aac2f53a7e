/**
 * Resolves imports of `@weekend/…` in a stage's file outside the repository, and decodes UTF-16. A node process loads this
 * module before its own program.
 */
import '@weekend/workshop/import-unicode';
import { registerHooks } from 'node:module';

registerHooks({
  resolve(specifier, context, next) {
    try {
      return next(specifier, context);
    } catch (error) {
      if (!specifier.startsWith('@weekend/')) throw error;
      return next(specifier, { ...context, parentURL: import.meta.url });
    }
  },
});
