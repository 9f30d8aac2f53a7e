/** Quotes a line of the compiler, so that a reader gets it in their language. */
import { problems } from '@weekend/messages/en/problems';
import { encodeText } from '@weekend/protocol/encoded-text';

/** The lines that our catalogue translates itself. Each placeholder becomes a named group. */
const ownTranslations: readonly { id: string; pattern: RegExp }[] = Object.entries(problems)
  .filter(([id]) => id.startsWith('quoted-'))
  .map(([id, english]) => ({
    id,
    pattern: new RegExp(`^${english.replaceAll(/[.?]/g, '\\$&').replaceAll(/\{(\w+)\}/g, '(?<$1>.+)')}$`),
  }));

/** Returns the line as an encoded text, or unchanged if it has no translation. `japanese` is the compiler's own translation. */
export function quoteCompiler(english: string, japanese: string | undefined): string {
  const own = ownTranslations.find(({ pattern }) => pattern.test(english));
  if (own) return encodeText(own.id, { ...own.pattern.exec(english)?.groups });
  return japanese === undefined ? english : encodeText('compiler-message', { english, japanese });
}
