// Prints messages in the user's language.
const { WEEKEND_LANG, LC_ALL, LC_MESSAGES, LANG } = process.env;
const systemLocale = () => (process.platform === 'win32' ? Intl.DateTimeFormat().resolvedOptions().locale : '');
const readsJapanese = /^ja(?![a-z])/i.test(WEEKEND_LANG || LC_ALL || LC_MESSAGES || LANG || systemLocale());

export const choose = (english, japanese) => (readsJapanese ? japanese : english);

export const fail = (english, japanese) => {
  console.error(choose(english, japanese));
  process.exit(2);
};

/** Returns one indented line per path. A formatter can change hundreds of files, so a long list ends with a count. */
export const formatPaths = (paths) => {
  const more = paths.slice(20).length;
  const rest = more > 0 ? [choose(`and ${more} more`, `ほか ${more} 個`)] : [];
  return [...paths.slice(0, 20), ...rest].map((line) => `\n    ${line}`).join('');
};
