// Runs `npm run test:nodes`: checks that equal seeds produce equal output on the oldest and the newest supported Node. Runs the
// same grades with each version and compares the output. Downloads both versions, because a normal installation does not
// contain them. Each version must also start the sandbox of `class grade`.
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { nodeAlong } from '../../cli/bootstrap/node-along.js';
import { root } from '../../cli/bootstrap/places.js';
import { formatSkipped } from '../src/test-run/results.ts';
import { bringNode } from './bring-node.js';

/**
 * The oldest and the newest supported version of Node. Both must produce the same grades as the Node in node_modules.
 */
const versions = ['22.23.2', '26.10.0'];

const account = join(root, 'packages', 'tools', 'src', 'node-versions', 'compare-node-versions.ts');
const sandbox = join(root, 'packages', 'class-grader', 'testing', 'start-sandbox-main.ts');

const accountOf = async (node) => (await outputOf(node, sandbox)) + (await outputOf(node, account));

const outputOf = async (node, program) => {
  const args = ['--disable-warning=ExperimentalWarning', program];
  const { stdout } = await promisify(execFile)(node, args, { cwd: root, maxBuffer: 2 ** 28 });
  return stdout;
};

const firstDifference = (one, other) => {
  const lines = other.split('\n');
  const at = one.split('\n').findIndex((line, i) => line !== lines[i]);
  return `line ${at + 1}:\n  ${one.split('\n')[at]?.slice(0, 300)}\n  ${lines[at]?.slice(0, 300)}`;
};

const brought = versions.map((version) => ({ version, node: bringNode(version) }));
const oursComes = accountOf(nodeAlong() ?? process.execPath);
const theirsCome = brought.map(({ node }) => node && accountOf(node));

const ours = await oursComes;
for (const [i, { version }] of brought.entries()) {
  const theirs = await theirsCome[i];
  if (theirs === undefined)
    console.log(formatSkipped(`Node ${version} cannot be downloaded. Check the connection to the package registry`));
  else if (theirs === ours) console.log(`Node ${version} produces the same ${ours.length} bytes.`);
  else {
    console.log(`Node ${version} produces different bytes, starting with ${firstDifference(ours, theirs)}`);
    process.exitCode = 1;
  }
}
