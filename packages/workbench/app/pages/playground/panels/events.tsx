/** The events of the run as text, also for screen readers. */
import { computed, signal } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import { words } from '../../../messages/words.ts';
import { Scroller } from '../../../scroller.tsx';
import { scene, seek, told } from '../model.ts';
import { lineOf, timeText } from '../words.ts';

const withRoutine = signal(false);

/** The largest number of lines. It is small, because the list is redrawn for every frame. */
const most = 80;

const lines = computed(() => told.value.filter(({ weight }) => withRoutine.value || weight !== 'routine').slice(-most));

export const Events = () => {
  const list = useRef<HTMLElement>(null);
  const last = lines.value.at(-1)?.index;
  useEffect(() => {
    const place = list.current;
    const current = place?.querySelector<HTMLElement>('.now');
    if (place) place.scrollTop = current ? current.offsetTop - place.clientHeight / 2 : place.scrollHeight;
  }, [last]);
  const w = words.value.playground;
  return (
    <section class="card events" aria-label={w.events}>
      <header>
        <h2>{w.events}</h2>
        <label class="check">
          <input
            type="checkbox"
            checked={withRoutine}
            onChange={(event) => {
              withRoutine.value = event.currentTarget.checked;
            }}
          />
          {w.heartbeatsToo}
        </label>
      </header>
      <Scroller place={list} class="event-list" label={w.eventList}>
        <ol>
          {lines.value.map((happening) => {
            const { index, at, weight, byHand } = happening;
            return (
              <li
                key={index}
                class={`event ${weight}${byHand ? ' by-hand' : ''}${index === scene.value?.index ? ' now' : ''}`}
              >
                <button type="button" title={w.goThere} onClick={() => void seek(index)} tabIndex={-1}>
                  <time>{timeText(at)}</time>
                  <span>{lineOf(happening)}</span>
                </button>
              </li>
            );
          })}
          {lines.value.length === 0 ? <li class="quiet">{w.nothingYet}</li> : null}
        </ol>
      </Scroller>
    </section>
  );
};
