// Prints messages in the user's language.
const { WEEKEND_LANG, LC_ALL, LC_MESSAGES, LANG } = process.env;
const readsJapanese = /^ja(?![a-z])/i.test(WEEKEND_LANG || LC_ALL || LC_MESSAGES || LANG || '');

export const choose = (english, japanese) => (readsJapanese ? japanese : english);

export const fail = (english, japanese) => {
  console.error(choose(english, japanese));
  process.exit(2);
};
