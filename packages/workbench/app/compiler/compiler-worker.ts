/** Runs the TypeScript compiler outside the page's thread. */
import { loadEditorData } from '../editor/data.ts';
import { type Compiler, type CompilerRequest, createCompiler } from './service.ts';

let compiler: Compiler | undefined;

addEventListener('message', async ({ data, ports: [port] }: MessageEvent<CompilerRequest>) => {
  try {
    const types = await loadEditorData('types');
    compiler ??= createCompiler(types);
    port?.postMessage({ result: await compiler[data.method](data) });
  } catch (error) {
    port?.postMessage({ error: String(error) });
  }
});
