/** Runs `why` in a worker, so that the page stays usable and can end an endless loop. */

import type { Mistake } from '@weekend/grading/texts';
import type { Picture } from '@weekend/lessons/scenes';
import { filmOfRun, type RaftStage, type Run, tellWhy, type WhyText, why } from '@weekend/lessons/why';
import { startRecording } from '@weekend/protocol/execution';
import type { Language } from '@weekend/protocol/language';
import type { CodeVersions } from '../../../server/code/code-versions.ts';
import type { InstrumentedCode } from '../../../server/http-types.ts';
import { loadReferences, loadStage } from '../parts/load-references.ts';

export interface WhyJob {
  stage: RaftStage;
  /** The number of the step that the milestone tests. */
  step: number;
  milestone: string;
  mistake: Mistake | undefined;
  code: CodeVersions;
  instrumented: InstrumentedCode;
}

/** Has the texts in each language, so that a change of the language needs no new search. */
export interface WhyAnswer {
  run: Run | undefined;
  picture: Picture | undefined;
  texts: Record<Language, WhyText>;
}

// The search calls the student's handlers many thousand times, and each call may print.
for (const name of Object.keys(console)) Reflect.set(console, name, () => {});

addEventListener('message', ({ data }: MessageEvent<WhyJob>) => {
  search(data).then(postMessage, (error: unknown) => postMessage({ error: String(error) }));
});

async function search({ stage, step, milestone, mistake, code, instrumented }: WhyJob): Promise<WhyAnswer> {
  const checkpoint = code.list[stage]?.checkpoints[step - 1];
  const result = await why({
    stage,
    milestone,
    mistake,
    handlers: await loadStage(stage, code.list[stage]?.mine),
    references: await loadReferences(code),
    checkpoint: checkpoint ? await loadStage(stage, checkpoint) : undefined,
    async loadInstrumented() {
      startRecording();
      const sources = Object.entries(instrumented.sources).map(([file, text]) => [file, text.split(/\r\n?|\n/)]);
      return { handlers: await loadStage(stage, instrumented.url), sources: Object.fromEntries(sources) };
    },
  });
  const { run } = result;
  const film = run && filmOfRun(run);
  return {
    run,
    picture: film && { kind: 'film', film },
    texts: { en: tellWhy(result, 'en'), ja: tellWhy(result, 'ja') },
  };
}
