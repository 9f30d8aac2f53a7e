/**
 * Shows all members in a ring, coloured by the status that they assign to the observed member. Lines are messages with news
 * about it.
 */
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { words } from '../../../messages/words.ts';
import { type Frame, frameTime, memberCount, quietTime, type Recording } from './recording.ts';

const size = 420;
const radius = 190;
/** The number of frames for which the line of a message stays visible. */
const visibleFrames = 4;

export const Ring = ({ subject, frames }: Recording) => {
  const last = frames.length - 1;
  // Starts at a moment in which the suspicion is spreading, because nothing happens in the first frames.
  const spreading = frames.findIndex(({ opinions }) => opinions.filter((each) => each === 'suspect').length > 5);
  const shown = useSignal(Math.max(0, spreading));
  const isPlaying = useSignal(false);
  const w = words.value.gossip.ring;
  useEffect(() => {
    const timer = setInterval(() => {
      if (!isPlaying.value) return;
      shown.value = Math.min(last, shown.value + 1);
      isPlaying.value = shown.value < last;
    }, frameTime);
    return () => clearInterval(timer);
  }, [last]);
  const play = () => {
    if (shown.value === last) shown.value = 0;
    isPlaying.value = !isPlaying.value;
  };
  const frame = frames[Math.min(shown.value, last)] as Frame;
  const count = (status: string) => frame.opinions.filter((opinion, i) => i !== subject && opinion === status).length;
  const seconds = ((shown.value + 1) * frameTime - quietTime) / 1000;
  return (
    <>
      <div class="gossip-controls">
        <button type="button" class="primary" onClick={play}>
          {isPlaying.value ? w.pause : w.play}
        </button>
        <input
          type="range"
          min={0}
          max={last}
          value={shown.value}
          aria-label={w.slider}
          onInput={({ currentTarget }) => {
            isPlaying.value = false;
            shown.value = Number(currentTarget.value);
          }}
        />
        <output>{w.seconds(seconds)}</output>
      </div>
      <svg
        class="gossip-ring"
        viewBox={`0 0 ${size} ${size}`}
        role="img"
        aria-label={w.picture(count('alive'), count('suspect'), count('dead'))}
      >
        {frames.slice(Math.max(0, shown.value - visibleFrames + 1), shown.value + 1).flatMap(({ news }) =>
          news.map(([from, to]) => {
            const [a, b] = [placeOf(from), placeOf(to)];
            return <line key={`${from}-${to}`} x1={a.x} y1={a.y} x2={b.x} y2={b.y} />;
          }),
        )}
        {frame.opinions.map((opinion, i) => {
          const { x, y } = placeOf(i);
          return (
            <g key={i} class={i === subject ? 'subject' : opinion}>
              <circle cx={x} cy={y} r={i === subject ? 18 : 14} />
              <text x={x} y={y + 4} text-anchor="middle">
                {i + 1}
              </text>
            </g>
          );
        })}
      </svg>
      <p class="gossip-legend">
        {(['alive', 'suspect', 'dead'] as const).map((status) => (
          <span key={status} class={status}>
            {w.opinions[status](count(status))}
          </span>
        ))}
      </p>
    </>
  );
};

function placeOf(member: number): { x: number; y: number } {
  const angle = (2 * Math.PI * member) / memberCount - Math.PI / 2;
  return { x: size / 2 + radius * Math.cos(angle), y: size / 2 + radius * Math.sin(angle) };
}
