/** Loads a second copy of a submission, which records the lines that it runs. The import restrictions apply to it too. */
import { registerHooks, stripTypeScriptTypes } from 'node:module';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { Handlers } from '@weekend/grading/stages';
import { startRecording } from '@weekend/protocol/execution';
import { displayPath } from '@weekend/system/paths';
import { instrument } from './instrument.ts';
import { installValueRecorder } from './values/record-values.ts';

export interface InstrumentedModule {
  module: Handlers;
  /** The lines of each of the student's files, by the name under which they are recorded. */
  sources: Record<string, string[]>;
}

const marker = '?instrumented';

/** Starts recording, and loads the file and the student's files that it imports. Call this once. */
export async function loadInstrumented(submission: string, records?: 'values'): Promise<InstrumentedModule> {
  const sources: Record<string, string[]> = {};
  registerHooks({
    resolve(specifier, context, next) {
      if (!context.parentURL?.endsWith(marker)) return next(specifier, context);
      const found = next(specifier, { ...context, parentURL: context.parentURL.slice(0, -marker.length) });
      return specifier.startsWith('@weekend/') ? found : { ...found, url: found.url + marker };
    },
    load(url, context, next) {
      if (!url.endsWith(marker)) return next(url, context);
      const loaded = next(url.slice(0, -marker.length), context);
      // The lines of an encrypted reference solution are never shown. Its loader returns JavaScript for a `.ts` file.
      if (loaded.format === 'module' && url.endsWith(`.ts${marker}`)) return loaded;
      const [name, text] = [displayPath(fileURLToPath(url)), String(loaded.source)];
      sources[name] = text.split(/\r\n|[\r\n\u2028\u2029]/);
      const javaScript = loaded.format === 'module' ? text : stripTypeScriptTypes(text);
      // With another name, the copy does not get the breakpoints of the original file.
      return {
        format: 'module',
        source: `${instrument(javaScript, name, records)}\n//# sourceURL=instrumented`,
        shortCircuit: true,
      };
    },
  });
  startRecording();
  installValueRecorder();
  return { module: await import(pathToFileURL(submission).href + marker), sources };
}
