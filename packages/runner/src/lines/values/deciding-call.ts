/** Finds the one call whose values a report shows. Values of another call would mislead, so in doubt there is none. */
import type { CallValues, CodeLine } from '@weekend/grading/code-lines';
import { findDecidingTurn, type RepeatedFailure } from '@weekend/grading/repeat-failure';
import { type Mistake, mistakeText } from '@weekend/grading/texts';
import type { RecordedCall } from '@weekend/protocol';
import { chooseRows } from './choose-rows.ts';
import { observationsOf, textOf } from './record-values.ts';

type Report = RepeatedFailure['report'] & { mistake?: Mistake };

/** `code`: the functions that cause the failure, with the lines that the report shows. */
export function describeValues(
  stage: string,
  report: Report,
  code: { functions: readonly string[]; lines: readonly CodeLine[] },
): CallValues | undefined {
  const isSuspect = ({ name, lines }: RecordedCall): boolean =>
    code.functions.includes(name) && Object.keys(lines).length > 0;
  const turn = findDecidingTurn(report, isSuspect);
  const calls = turn?.calls ?? (report.trace?.length ? [] : (report.calls ?? []).filter(isSuspect));
  const text = report.mistake && mistakeText(stage, report.mistake, 'en');
  const last = calls.at(-1);
  // A test without events stops at the first wrong result, such as that of the second `open` of a log.
  const isChecked = !turn && last === report.calls?.at(-1) && text?.found.includes(`\`${last?.name}\``);
  const found = calls.length === 1 || isChecked ? last && { call: last } : findNamedCall(calls, report.mistake);
  if (!found) return undefined;

  const { call, ...argument } = found;
  const rows = chooseRows(call, code.lines, text ? `${text.found} ${text.expected} ${text.hint}` : '');
  const place = turn && { turn: { event: turn.event, node: turn.node } };
  const later = report.trace?.slice((turn?.event ?? 0) + 1) ?? [];
  const isLast = !later.some((each) => 'calls' in each && each.calls?.some(({ name }) => name === call.name));
  return rows.length > 0 ? { name: call.name, ...place, ...argument, isLast, rows } : undefined;
}

/** Returns the only call with an address that the mistake names, such as the `sendEntries` for one follower. */
function findNamedCall(
  calls: readonly RecordedCall[],
  mistake: Mistake | undefined,
): { call: RecordedCall; argument: string } | undefined {
  const named = Object.values(mistake?.values ?? {}).filter((value) => typeof value === 'string');
  const matches = calls.flatMap((call) => {
    const log = observationsOf(call);
    const own = log.filter(({ scope, site }) => scope === log[0]?.scope && site.role === 'parameter');
    const match = own.find(({ value }) => named.some((name) => name === value));
    return match ? [{ call, argument: `${match.site.label} = ${textOf(match)}` }] : [];
  });
  return matches.length === 1 ? matches[0] : undefined;
}
