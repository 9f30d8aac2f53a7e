// Prints messages in the user's language.
const { WEEKEND_LANG, LC_ALL, LC_MESSAGES, LANG } = process.env;
const systemLocale = () => (process.platform === 'win32' ? Intl.DateTimeFormat().resolvedOptions().locale : '');
const readsJapanese = /^ja(?![a-z])/i.test(WEEKEND_LANG || LC_ALL || LC_MESSAGES || LANG || systemLocale());

export const choose = (english, japanese) => (readsJapanese ? japanese : english);

export const fail = (english, japanese) => {
  console.error(choose(english, japanese));
  process.exit(2);
};
