// Checks whether the user reads Japanese, for the few messages before TypeScript runs. Uses the same order as
// packages/messages/src/language.ts. Old versions of Node must be able to read this file.

const { argv, env } = process;
const at = argv.findIndex((word) => word === '--lang' || word.startsWith('--lang='));
const asked = at < 0 ? '' : argv[at].slice('--lang='.length) || argv[at + 1] || '';

const systemLocale = () => (process.platform === 'win32' ? Intl.DateTimeFormat().resolvedOptions().locale : '');

const wish = asked || env.WEEKEND_LANG || env.LC_ALL || env.LC_MESSAGES || env.LANG || systemLocale();

export const readsJapanese = /^ja(?![a-z])/i.test(wish);
