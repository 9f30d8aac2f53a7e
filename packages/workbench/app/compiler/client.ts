/** Calls the TypeScript compiler in its worker. The worker starts with the first call. */
import type { SourceFiles } from '../../server/http-types.ts';
import { words } from '../messages/words.ts';
import type { Compiler, CompilerRequest } from './service.ts';

let running: { worker: Worker; failure: Promise<never> } | undefined;

export function callCompiler<Method extends keyof Compiler>(
  method: Method,
  files: SourceFiles,
  file = '',
  position = 0,
  packages: readonly string[] = [],
): Promise<Awaited<ReturnType<Compiler[Method]>>> {
  running ??= start();
  const { port1, port2 } = new MessageChannel();
  running.worker.postMessage({ method, files, file, position, packages } satisfies CompilerRequest, [port2]);
  const result = new Promise<Awaited<ReturnType<Compiler[Method]>>>((resolve, reject) => {
    port1.onmessage = ({ data }) => {
      port1.close();
      if ('error' in data) reject(new Error(data.error));
      else resolve(data.result);
    };
  });
  return Promise.race([result, running.failure]);
}

function start(): NonNullable<typeof running> {
  const worker = new Worker(new URL('./compiler-worker.ts', import.meta.url), { type: 'module' });
  const failure = new Promise<never>((_, reject) => {
    worker.onerror = () => {
      worker.terminate();
      running = undefined;
      reject(new Error(words.peek().editor.notLoaded));
    };
  });
  return { worker, failure };
}
