/** Formats the values of a call in the reader's language. The report, `replay` and the pages all use this file. */
import type { CallValues, CodeLine, LineRun, ValuePart, ValueRow } from '@weekend/grading/code-lines';
import { t } from '@weekend/messages/t';
import type { Explanation } from '@weekend/workshop/grade';

/** Adds the rows of the report's call to the code, and marks the lines that ran only in other calls. */
export function withValues(
  code: NonNullable<Explanation['code']>,
  call: CallValues | undefined,
): Pick<Explanation, 'code' | 'valuesFrom'> {
  if (!call) return { code };
  const lines = code.lines.map((each): CodeLine => {
    if (!call.lines.some((own) => isSameLine(own, each))) return { ...each, isFromOtherCall: true };
    const row = call.rows.find((own) => isSameLine(own, each));
    return row ? { ...each, values: formatRow(row) } : each;
  });
  return { code: { ...code, lines }, valuesFrom: { ...call, text: describeLastCall(call) } };
}

/** Returns the lines of a call, each with one text per run: per pass of a loop, or per call of a helper. */
export const explainCall = ({ lines, rows }: CallValues): (CodeLine & { runs: string[] })[] =>
  lines.map((each) => ({ ...each, runs: rows.find((row) => isSameLine(row, each))?.runs.map(formatRun) ?? [] }));

export const isSameLine = (a: Pick<CodeLine, 'file' | 'line'>, b: Pick<CodeLine, 'file' | 'line'>): boolean =>
  a.file === b.file && a.line === b.line;

/** Returns a name such as `sendEntries with peer = "n2" at n1`. */
export function nameCall({ name, argument, turn, hasLaterCode }: CallValues): string {
  const call = argument ? t('values-call-with', { name, argument }) : name;
  if (turn) return t('values-call-at', { call, node: turn.node });
  return hasLaterCode ? t('values-call-and-later', { call }) : call;
}

const describeLastCall = (call: CallValues): string => t('values-last', { call: nameCall(call) });

/** The second run is in the same pass of each outer loop as the first one. */
const formatRow = ({ runs }: ValueRow): string =>
  runs.map((run, i) => formatRun({ ...run, repetitions: run.repetitions.slice(i === 0 ? 0 : -1) })).join('; ');

/** Returns a text such as `pass 2 of 3: match = 4, index = 3 → true`. */
function formatRun({ repetitions, inputs, results }: LineRun): string {
  const place = repetitions.map(({ kind, number, count }) => t(`values-${kind}`, { number, count })).join(', ');
  const sides = [inputs, results].filter((parts) => parts.length > 0);
  const text = sides.map((parts) => parts.map(formatPart).join(', ')).join(' → ');
  return place ? `${place}: ${text}` : text;
}

const formatPart = ({ kind, text }: ValuePart): string =>
  kind === 'value' ? text : t(`values-${kind}`, { value: text });
