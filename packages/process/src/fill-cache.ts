/**
 * Compiles a node's code, and the files that the arguments name, into the folder `NODE_COMPILE_CACHE`. A node that finds all its
 * files there starts in half the time, and does not keep Node's TypeScript parser in memory. Node.js has a separate cache for each
 * user and each set of V8 flags, so this program needs those of the node. It prints the path of each compiled file.
 */
import { registerHooks } from 'node:module';
import { fileURLToPath, pathToFileURL } from 'node:url';

const ownFiles = [
  './main.ts',
  '../../raft/src/deploy.ts',
  '../../api/src/index.ts',
  '../../api/src/gossip/node-gossip.ts',
];

/** Compiles a module and its imports without running them, because a student's file could run forever. */
async function compile(url: URL): Promise<void> {
  // The second import fails after Node.js has compiled all modules, and before it runs the first one.
  const source = `import ${JSON.stringify(url)}; import { missing } from 'data:text/javascript,';`;
  await import(`data:text/javascript,${encodeURIComponent(source)}`).catch(() => {});
}

registerHooks({
  load(url, context, next) {
    if (url.startsWith('file:')) console.log(fileURLToPath(url));
    return next(url, context);
  },
});
// Node.js compiles the CommonJS modules of LevelDB only when it runs them.
await import('classic-level');
for (const file of ownFiles) await compile(new URL(file, import.meta.url));
for (const file of process.argv.slice(2)) await compile(pathToFileURL(file));
