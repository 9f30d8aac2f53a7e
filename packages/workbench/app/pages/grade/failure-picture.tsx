/** Draws the failing run or the failing input, and lists the events of a failure. */
import { useSignal } from '@preact/signals';
import type { FunctionComponent } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { WireFailure } from '../../../server/http-types.ts';
import { words } from '../../messages/words.ts';
import { Scroller } from '../../scroller.tsx';
import { Lanes } from '../parts/lanes.tsx';
import { InputPicture } from '../pictures/input-picture.tsx';
import { LinkedText } from './linked-text.tsx';
import { callsOf, type Selection, selectEvent, tab } from './marks.ts';

export interface PictureProps {
  failure: WireFailure;
  /** The selected event of the failing run. */
  event: number | undefined;
  onSelect(selection: Selection): void;
}

export const hasPicture = ({ trace, input }: WireFailure): boolean => Boolean(trace?.length || input);

// Many fonts have no symbol for a line feed.
const linesOf = ({ explanation }: WireFailure): string[] =>
  explanation.events.map(({ text }) => text.replaceAll('␊', '\\n'));

/** A long picture opens at its deciding part. Without one, a picture of events opens at its end. */
export const FailurePicture: FunctionComponent<PictureProps> = ({ failure, event, onSelect }) => {
  const { trace = [], input, explanation } = failure;
  const place = useRef<HTMLElement>(null);
  const isCut = useSignal(false);
  // A narrow screen shows the picture only in its own tab.
  useLayoutEffect(() => {
    place.current?.querySelector('.lanes-verdict')?.scrollIntoView({ block: 'nearest' });
  }, [tab.value]);
  useLayoutEffect(() => {
    place.current?.querySelector('.lanes-selected')?.scrollIntoView({ block: 'nearest' });
    isCut.value = Boolean(place.current?.scrollTop);
  }, [event, tab.value]);
  useLayoutEffect(() => {
    const box = place.current as HTMLElement;
    const hasEvents = input?.kind !== 'points' && input?.kind !== 'machines';
    const target = box.querySelector('.lanes-deciding, .marked') ?? (hasEvents ? box.lastElementChild : null);
    if (target) box.scrollTop += target.getBoundingClientRect().bottom + 8 - box.getBoundingClientRect().bottom;
    else box.scrollTop = 0;
    isCut.value = box.scrollTop > 0;
  }, [failure]);
  const expected = explanation.events.find(({ isDeciding }) => isDeciding)?.expected;
  const w = words.value.grade;
  // If no single event broke the rule, the failure follows the last event.
  const atEnd = failure.isAnyProtocol && failure.event === undefined ? explanation.found : undefined;
  return (
    <>
      {isCut.value && <p class="quiet more-above">↑ {w.moreAbove}</p>}
      <Scroller place={place} class="diagram-window" label={w.diagram}>
        {input ? (
          <InputPicture input={input} lines={linesOf(failure)} />
        ) : (
          <Lanes
            trace={trace}
            deciding={failure.event}
            isAnyProtocol={failure.isAnyProtocol}
            verdict={expected ? w.expected(expected.replaceAll('`', '')) : atEnd}
            keep={explanation.events.flatMap((line) => line.event ?? [])}
            selected={event}
            onSelect={(index) => onSelect(selectEvent(failure, index))}
          />
        )}
      </Scroller>
      {event !== undefined && callsOf(failure, event).length > 0 && (
        <button type="button" class="narrow-only to-lines" onClick={() => (tab.value = 'code')}>
          {w.film.showLines}
        </button>
      )}
    </>
  );
};

/** Lists the events, unless the picture shows them all. Beside a picture, the list is folded. */
export const FailureEvents: FunctionComponent<{ failure: WireFailure }> = ({ failure }) => {
  const lines = linesOf(failure);
  const list = lines.length > 0 && (
    <ol class="story" lang={failure.language}>
      {lines.map((line, i) => (
        <li key={i}>
          <LinkedText text={line} />
        </li>
      ))}
    </ol>
  );
  if (!hasPicture(failure)) return <>{list}</>;
  const isDrawn =
    failure.input?.kind === 'records' || failure.explanation.events.some(({ event }) => event !== undefined);
  return list && !isDrawn ? (
    <details>
      <summary>{words.value.grade.asText}</summary>
      {list}
    </details>
  ) : null;
};
