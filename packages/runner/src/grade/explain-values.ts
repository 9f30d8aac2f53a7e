/** Writes the values of the deciding call beside their lines, in the reader's language. */
import type { CallValues, Repetition, ValuePart, ValueRow } from '@weekend/grading/code-lines';
import { t } from '@weekend/messages/t';
import type { Explanation } from '@weekend/workshop/grade';

/** Adds the values to the code, unless the report cannot say which call they come from. */
export function withValues(
  code: NonNullable<Explanation['code']>,
  values: CallValues | undefined,
  events: Explanation['events'],
): Pick<Explanation, 'code' | 'valuesFrom'> {
  const text = values && describeCall(values, events);
  const lines = code.lines.map((each) => {
    const row = values?.rows.find(({ file, line }) => file === each.file && line === each.line);
    return row ? { ...each, values: formatRow(row) } : each;
  });
  if (!values || !text || !lines.some((each) => each.values)) return { code };
  return { code: { ...code, lines }, valuesFrom: { ...values, text } };
}

export const nameCall = ({ name, argument }: CallValues): string =>
  argument ? t('values-call-with', { name, argument }) : name;

function describeCall(values: CallValues, events: Explanation['events']): string | undefined {
  const { turn, isLast } = values;
  const call = nameCall(values);
  const sentence = turn && events.find(({ event }) => event === turn.event)?.text;
  if (sentence) return t('values-in-sentence', { call, sentence });
  if (!isLast) return undefined;
  return turn ? t('values-last-at-node', { call, node: turn.node }) : t('values-last', { call });
}

function formatRow({ runs }: ValueRow): string {
  const texts = runs.map(({ inputs, results }) =>
    [inputs, results].flatMap((parts) => (parts.length > 0 ? parts.map(formatPart).join(', ') : [])).join(' → '),
  );
  const [first = [], last = []] = runs.map(({ repetitions }) => repetitions);
  const [from, to] = [first.at(-1), last.at(-1)];
  const outer = first.slice(0, -1).map(formatRepetition);
  if (from && to && texts[0] === texts[1])
    return withPlace(
      [...outer, t('values-both-passes', { first: from.number, last: to.number, count: to.count })],
      texts[0],
    );
  // Both runs are in the same pass of each outer loop.
  const places = [first, last.slice(-1)].map((each) => each.map(formatRepetition));
  return texts.map((text, i) => withPlace(places[i] ?? [], text)).join('; ');
}

const withPlace = (place: readonly string[], text = ''): string =>
  place.length > 0 ? `${place.join(', ')}: ${text}` : text;

const formatRepetition = ({ kind, number, count }: Repetition): string => t(`values-${kind}`, { number, count });

function formatPart(part: ValuePart): string {
  if (part.kind === 'value') return part.text;
  if (part.kind !== 'passes') return t(`values-${part.kind}`, { value: part.text });
  const passes = part.count === 1 ? t('values-one-pass') : t('values-passes', { count: part.count });
  return part.text ? `${passes} (${part.text})` : passes;
}
