/** Runs `weekend why` and `weekend quiz` in the child process, which restricts the student's code as a grade does. */
import { readFileSync } from 'node:fs';
import { registerHooks, stripTypeScriptTypes } from 'node:module';
import { pathToFileURL } from 'node:url';
import { makeCards } from '@weekend/lessons/cards';
import { loadReferences, type RaftStage, type SearchedStage, why } from '@weekend/lessons/why';
import { decodeUnicode } from '@weekend/workshop/loader/decode-unicode';
import type { HarmTask } from '../isolation/events.ts';
import type { Session } from '../isolation/session.ts';
import { loadInstrumented } from '../lines/load-instrumented.ts';
import { importReference, loadCheckpoint } from './import-solution.ts';

type HarmSession = Pick<Session, 'job' | 'stage' | 'stageOf' | 'report'>;

export async function runHarmTask(session: HarmSession, task: HarmTask): Promise<void> {
  const { file } = session.job;
  const stage = session.job.stage as SearchedStage;
  const references = await loadReferences(importReference);
  if (task.kind === 'cards') {
    const source = decodeUnicode(readFileSync(file));
    const request = {
      ...task,
      stage: stage as RaftStage,
      source,
      javaScript: stripTypeScriptTypes(source),
      references,
    };
    return session.report({ kind: 'harm', result: await makeCards({ ...request, load: textLoader(session) }) });
  }
  const instrumented = async (): Promise<{ handlers: object; sources: Record<string, string[]> }> => {
    const { module, sources } = await loadInstrumented(file);
    return { handlers: session.stageOf(module), sources };
  };
  if (stage === 'snapshots') references.snapshots = Reflect.get(await importReference(stage), stage);
  const checkpoint = await loadCheckpoint(stage, task.step ?? 0);
  const request = { ...task, stage, handlers: session.stage, references, checkpoint };
  const result = await why({ ...request, loadInstrumented: instrumented });
  session.report({ kind: 'harm', result });
}

/** Returns a function that loads JavaScript in place of the submission. Its imports are resolved and restricted as before. */
function textLoader({ job, stageOf }: HarmSession): (javaScript: string) => Promise<object> {
  const original = pathToFileURL(job.file).href;
  const texts = new Map<string, string>();
  registerHooks({
    resolve: (specifier, context, next) =>
      next(specifier, texts.has(context.parentURL ?? '') ? { ...context, parentURL: original } : context),
    load: (url, context, next) =>
      texts.has(url) ? { format: 'module', source: texts.get(url), shortCircuit: true } : next(url, context),
  });
  return async (javaScript) => {
    const url = `${original}?text=${texts.size}`;
    texts.set(url, javaScript);
    return stageOf(await import(url));
  };
}
