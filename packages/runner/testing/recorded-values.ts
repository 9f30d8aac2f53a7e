/** Runs a short function `f` with recorded values. A test must call `stopRecording` afterwards. */
import { callsOfRun, recordCalls, startRecording } from '@weekend/protocol/execution';
import { explainCall, withValues } from '../src/explain/explain-values.ts';
import { instrument } from '../src/lines/instrument.ts';
import { type FailingRun, recordAllCalls, recordReportedCall } from '../src/lines/values/record-calls.ts';
import { installValueRecorder } from '../src/lines/values/record-values.ts';

export type Stage = { f(...args: unknown[]): unknown };

export const load = (source: string): Stage => new Function(`${source}\nreturn { f };`)();

export type Run = (stage: Stage) => unknown;

/** In `code`, each ` | ` is a line break. */
export async function failingRun(code: string, run: Run = ({ f }) => f()): Promise<FailingRun> {
  const texts = code.split(' | ');
  startRecording();
  installValueRecorder();
  const stage = load(instrument(texts.join('\n'), 'f.ts', 'values'));
  const repeat = async () => {
    startRecording();
    await run(recordCalls(stage));
    return { report: { message: '', story: [], calls: callsOfRun() }, randomOptions: { seed: 1, seeds: 1 } };
  };
  return { report: (await repeat()).report, sources: { 'f.ts': texts }, repeat };
}

/** Returns all values of the first call of `f`, each run after the number of its line. */
export async function runsOf(code: string, run?: Run): Promise<string[]> {
  const [call] = (await recordAllCalls(await failingRun(code, run))) ?? [];
  return (call ? explainCall(call) : []).flatMap(({ line, runs }) => runs.map((text) => `${line} ${text}`));
}

/** Returns the rows of a report, the best one first. */
export async function rowsOf(code: string): Promise<string[]> {
  const call = await recordReportedCall(await failingRun(code), ['f']);
  const lines = withValues({ functions: ['f'], passes: true, changes: [], lines: call?.lines ?? [] }, call).code?.lines;
  return (call?.rows ?? []).map(({ line }) => `${line} ${lines?.find((each) => each.line === line)?.values}`);
}
