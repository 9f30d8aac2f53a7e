/** Draws two members of stage 10 on a line: where the student's member was, where it is now, and its estimate. */
import type { MovePicture } from '@weekend/lessons/scenes';
import type { FunctionComponent } from 'preact';
import { words } from '../../messages/words.ts';

const lineY = 70;

export const Move: FunctionComponent<MovePicture> = ({ from, to, input, estimate }) => {
  const w = words.value.pictures.move;
  const end = Math.max(from, to ?? 0, 40) * 1.1;
  const across = (ms: number): number => 70 + (470 * ms) / end;
  return (
    <>
      {input && (
        <p class="row values">
          {w.inputs[input.kind]}{' '}
          {input.values.map((value, i) => (
            <code key={i}>{value}</code>
          ))}
        </p>
      )}
      <svg class="sketch" viewBox="0 0 600 130" role="img" aria-label={w.picture(from, to ?? Number.NaN)}>
        <path class="axis-line" d={`M20 ${lineY}H580`} />
        <circle class="other" cx={across(0)} cy={lineY} r={15} />
        <text class="soft" x={across(0)} y={lineY + 38}>
          {w.other}
        </text>
        {to !== from && <circle class="was" cx={across(from)} cy={lineY} r={from === 0 ? 21 : 15} />}
        {to !== from && from > 0 && <text class="soft" x={across(from)} y={lineY + 38}>{`${w.was} ${from} ms`}</text>}
        {to === null ? (
          <text class="verdict" x={Math.max(across(from), 120)} y={lineY - 32}>{`✘ ${w.own}: NaN`}</text>
        ) : (
          <>
            {to !== from && <path class="arrow" d={arrowPath(across(from), across(to))} />}
            <circle class="own" cx={across(to)} cy={lineY} r={15} />
            <text class="verdict" x={Math.min(across(to), 450)} y={lineY - 28}>{`${w.own}: ${to} ms`}</text>
          </>
        )}
      </svg>
      {estimate && (
        <p class="row values">
          {estimate.parts.map(([kind, ms], i) => (
            <span key={i}>
              {i > 0 && '+ '}
              <code>{`${w.parts[kind]} ${ms}`}</code>
            </span>
          ))}
          → <span class="result">{w.estimate(estimate.total)}</span>
        </p>
      )}
    </>
  );
};

/** Returns an arrow between the edges of two circles on the line. */
function arrowPath(from: number, to: number): string {
  const sign = Math.sign(to - from);
  return `M${from + 22 * sign} ${lineY}H${to - 20 * sign}m${-9 * sign} -7l${9 * sign} 7l${-9 * sign} 7`;
}
