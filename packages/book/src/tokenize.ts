/**
 * Splits a text into search terms: words, parts of camelCase words, and for Japanese single characters and pairs of characters of
 * the same script. It uses no dictionary, so Node and every browser give the same result.
 */
export function tokenize(text: string): string[] {
  const runs = /\p{sc=Han}+|\p{sc=Hiragana}+|[\p{sc=Katakana}ー]+|[\p{sc=Latin}\p{sc=Greek}\p{N}_]+/gu;
  const pairs = (run: string): string[] =>
    [...run].flatMap((character, index, all) => {
      const after = all[index + 1];
      return after ? [character, character + after] : [character];
    });
  const splitWords = (run: string): string[] => {
    const parts = run.split(/(?<=\p{Ll})(?=\p{Lu})/u);
    return (parts.length > 1 ? [run, ...parts] : [run]).map((word) => word.toLowerCase());
  };
  return (text.match(runs) ?? []).flatMap((run) =>
    /^[\p{sc=Latin}\p{sc=Greek}\p{N}_]/u.test(run) ? splitWords(run) : pairs(run),
  );
}
