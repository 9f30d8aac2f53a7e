/** Shows how the machines fill up under three policies. A slider moves through the tasks in order of arrival. */
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { words } from '../../../messages/words.ts';
import { type CellPicture, type CellPolicy, cellPolicies } from './pictures.ts';

/** The duration of the whole animation and of one step, in milliseconds. */
const duration = 8000;
const step = 50;

export const CellView = (picture: CellPicture) => {
  const last = picture.taskCpu.length;
  const shown = useSignal(last);
  const isPlaying = useSignal(false);
  const w = words.value.scheduling.cell;
  useEffect(() => {
    const timer = setInterval(() => {
      if (!isPlaying.value) return;
      shown.value = Math.min(last, shown.value + Math.ceil((last * step) / duration));
      isPlaying.value = shown.value < last;
    }, step);
    return () => clearInterval(timer);
  }, [last]);
  const play = () => {
    if (shown.value === last) shown.value = 0;
    isPlaying.value = !isPlaying.value;
  };
  return (
    <>
      <div class="cell-controls">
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
        <output>{w.arrived(shown.value, last)}</output>
      </div>
      <div class="cells">
        {cellPolicies.map((policy) => (
          <Cell key={policy} policy={policy} picture={picture} shown={shown.value} />
        ))}
      </div>
    </>
  );
};

const columns = 12;
const size = 20;
const gap = 4;

const Cell = ({ policy, picture, shown }: { policy: CellPolicy; picture: CellPicture; shown: number }) => {
  const { machineCount, machineCpu, taskCpu, placements } = picture;
  const w = words.value.scheduling.cell;
  const used = new Array<number>(machineCount).fill(0);
  let waiting = 0;
  for (const [i, machine] of placements[policy].slice(0, shown).entries())
    if (machine < 0) waiting += 1;
    else used[machine] = (used[machine] ?? 0) + (taskCpu[i] ?? 0);
  const inUse = used.filter((cpu) => cpu > 0).length;
  const rows = Math.ceil(machineCount / columns);
  return (
    <figure class="cell">
      <figcaption>{w.policies[policy]}</figcaption>
      <svg
        viewBox={`0 0 ${columns * (size + gap)} ${rows * (size + gap)}`}
        role="img"
        aria-label={w.picture(w.policies[policy], inUse, waiting)}
      >
        {used.map((cpu, i) => {
          const [x, y] = [(i % columns) * (size + gap), Math.floor(i / columns) * (size + gap)];
          const height = (size * cpu) / machineCpu;
          return (
            <g key={i}>
              <rect class="machine" x={x} y={y} width={size} height={size} rx={3} />
              <rect class="used" x={x} y={y + size - height} width={size} height={height} rx={3} />
            </g>
          );
        })}
      </svg>
      <p>
        <strong>{w.inUse(inUse, machineCount)}</strong>
        <span class={waiting > 0 ? 'waiting' : 'quiet'}>{w.waiting(waiting)}</span>
      </p>
    </figure>
  );
};
