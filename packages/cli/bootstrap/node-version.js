// Exits with an error message if this Node is too old. Other files must import this file first. Old versions of Node must be able
// to read every file that `npm start` and `npm test` load.
import { sep } from 'node:path';
import { fail } from './fail.js';
import { canRunPackages, oldestNode } from './node-packages.js';
import { modules } from './places.js';

// npm starts a script with the Node in node_modules. After an update, that is the old one, which the script will replace.
const isFolderNode = process.execPath.startsWith(modules + sep);

if (!canRunPackages(process.versions.node) && !isFolderNode)
  fail(
    `Cannot run Raft Weekend: ${process.execPath} is Node ${process.versions.node}. Expected: ${oldestNode} or newer. ` +
      'Install a newer version from https://nodejs.org and try again.',
    `Raft Weekend を実行できません：${process.execPath} は Node ${process.versions.node} で、${oldestNode} 以降が必要です。` +
      'https://nodejs.org から新しいものをインストールして、もう一度実行してください。',
  );
