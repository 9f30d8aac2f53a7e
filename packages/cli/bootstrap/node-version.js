// Exits with an error message if this Node is too old. Other files must import this file first. Old versions of Node must be able
// to read every file that `npm start` and `npm test` load.
import { fail } from './fail.js';

const wanted = [20, 19];

const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);
const newEnough = major > wanted[0] || (major === wanted[0] && minor >= wanted[1]);

if (!newEnough)
  fail(
    `Cannot run Raft Weekend: ${process.execPath} is Node ${process.versions.node}. Expected: ${wanted.join('.')} or newer. ` +
      'Install a newer version from https://nodejs.org and try again.',
    `Raft Weekend を実行できません：${process.execPath} は Node ${process.versions.node} で、${wanted.join('.')} 以降が必要です。` +
      'https://nodejs.org から新しいものをインストールして、もう一度実行してください。',
  );
