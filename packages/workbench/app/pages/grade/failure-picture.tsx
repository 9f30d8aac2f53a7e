/** Draws the failing run or the failing input. A failure without a picture lists its events. */
import { useSignal } from '@preact/signals';
import type { ComponentChildren, FunctionComponent } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { WireFailure } from '../../../server/http-types.ts';
import { words } from '../../messages/words.ts';
import { Scroller } from '../../scroller.tsx';
import { Lanes } from '../parts/lanes.tsx';
import { InputPicture } from '../pictures/input/input-picture.tsx';
import { LinkedText } from './linked-text.tsx';
import { type Selection, selectEvent, tab } from './marks.ts';

export interface PictureProps {
  failure: WireFailure;
  /** The selected event of the failing run. */
  event: number | undefined;
  onSelect(selection: Selection): void;
}

export const FailurePicture: FunctionComponent<PictureProps> = ({ failure, event, onSelect }) => {
  const { trace, input, explanation } = failure;
  const expected = explanation.events.find(({ isDeciding }) => isDeciding)?.expected;
  const keep = explanation.events.flatMap((line) => line.event ?? []);
  // Many fonts have no symbol for a line feed.
  const lines = explanation.events.map(({ text }) => text.replaceAll('␊', '\\n'));
  const list = lines.length > 0 && (
    <ol class="story" lang={failure.language}>
      {lines.map((line, i) => (
        <li key={i}>
          <LinkedText text={line} />
        </li>
      ))}
    </ol>
  );
  if (!trace?.length && !input) return <>{list}</>;
  const showsAllLines = keep.length > 0 || input?.kind === 'records';
  const w = words.value.grade;
  return (
    <>
      {input ? (
        <InputPicture input={input} lines={lines} />
      ) : (
        <Window failure={failure}>
          <Lanes
            trace={trace ?? []}
            deciding={failure.event}
            verdict={expected && w.expected(expected)}
            keep={keep}
            selected={event}
            onSelect={(index) => onSelect(selectEvent(failure, index))}
          />
        </Window>
      )}
      {list && !showsAllLines && (
        <details>
          <summary>{w.asText}</summary>
          {list}
        </details>
      )}
    </>
  );
};

/** In pixels. */
const minHeight = 320;
const heightOfButtons = 58;

/** Fits a long diagram between the sentence and the buttons, and scrolls it to the deciding event. */
const Window: FunctionComponent<{ failure: WireFailure; children: ComponentChildren }> = ({ failure, children }) => {
  const place = useRef<HTMLElement>(null);
  const isCut = useSignal(false);
  useLayoutEffect(() => {
    const box = place.current as HTMLElement;
    const column = box.closest('.step-column') as HTMLElement;
    box.style.maxHeight = `${Math.max(minHeight, column.clientHeight - box.offsetTop - heightOfButtons)}px`;
    const deciding = box.querySelector('.lanes-deciding') ?? box.lastElementChild;
    box.scrollTop += (deciding?.getBoundingClientRect().bottom ?? 0) + 8 - box.getBoundingClientRect().bottom;
    isCut.value = box.scrollTop > 0;
  }, [failure, tab.value, isCut.value]);
  const w = words.value.grade;
  return (
    <>
      {isCut.value && <p class="quiet more-above">↑ {w.moreAbove}</p>}
      <Scroller place={place} class="diagram-window" label={w.diagram}>
        {children}
      </Scroller>
    </>
  );
};
