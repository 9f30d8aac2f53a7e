/** Shows the run as a lane diagram that scrolls to the newest event. */
import { useSignal, useSignalEffect } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import { words } from '../../../messages/words.ts';
import { Scroller } from '../../../scroller.tsx';
import { DrawnLanes } from '../../parts/lanes.tsx';
import type { Drawing } from '../draw.ts';
import { playing, request, scene, seek } from '../model.ts';

/** The interval of redraws in milliseconds while the run plays. */
const every = 500;

export const Diagram = () => {
  const drawing = useSignal<Drawing | undefined>(undefined);
  const place = useRef<HTMLElement>(null);
  const isDue = useRef(true);
  const isSeen = useSignal(false);

  useEffect(() => {
    if (!place.current) return undefined;
    const observer = new IntersectionObserver(([entry]) => {
      isSeen.value = entry?.isIntersecting === true;
    });
    observer.observe(place.current);
    return () => observer.disconnect();
  }, []);

  useSignalEffect(() => {
    const index = scene.value?.index;
    if (index === undefined || !isSeen.value || !isDue.current) return;
    isDue.current = false;
    setTimeout(
      () => {
        isDue.current = true;
        void redraw();
      },
      playing.peek() ? every : 0,
    );
  });

  async function redraw(): Promise<void> {
    const answer = await request({ kind: 'draw' });
    if (answer?.kind === 'drawing') drawing.value = answer;
  }

  useEffect(() => {
    const box = place.current;
    if (box) box.scrollTop = box.scrollHeight;
  }, [drawing.value]);

  const w = words.value.playground;
  const { layout, steps = {} } = drawing.value ?? {};
  return (
    <section class="card diagram-card" aria-label={w.diagramTitle}>
      <header>
        <h2>{w.diagramTitle}</h2>
        <span class="quiet">{w.clickGoes}</span>
      </header>
      <Scroller place={place} class="diagram" label={w.diagram}>
        {!layout?.events.length && <p class="quiet">{w.nothingYet}</p>}
        {layout && <DrawnLanes layout={layout} onSelect={(event) => void seek(steps[event] ?? 0)} />}
      </Scroller>
    </section>
  );
};
