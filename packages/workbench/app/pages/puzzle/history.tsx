/** The diagram of a puzzle. It scrolls to the newest event, and in a replay to the first event that the rule changes. */
import { type Game, harmTitle } from '@weekend/harm/puzzles';
import { type Layout, layOut } from '@weekend/trace-view/diagram';
import type { FunctionComponent } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { language, words } from '../../messages/words.ts';
import { Scroller } from '../../scroller.tsx';
import { DrawnLanes } from '../parts/lanes.tsx';

interface HistoryProps {
  game: Game;
  /** The same moves with the rule. If it is given, the diagram shows this run. */
  restored: Game | undefined;
  lanes: readonly string[];
}

export const History: FunctionComponent<HistoryProps> = ({ game, restored, lanes }) => {
  const place = useRef<HTMLElement>(null);
  const layOutGame = ({ trace }: Game, deciding?: number): Layout =>
    layOut(trace, { lanes, deciding, isByHand: true, maxEvents: Number.POSITIVE_INFINITY });
  const layout = restored ? layOutGame(restored) : layOutGame(game, game.deciding);
  const changed = restored && firstDifference(layOutGame(game), layout);
  useLayoutEffect(() => {
    const box = place.current;
    const event = box?.querySelector('.lanes-selected');
    const distance = event && box && event.getBoundingClientRect().top - box.getBoundingClientRect().top;
    box?.scrollBy(0, typeof distance === 'number' ? distance - box.clientHeight / 3 : box.scrollHeight);
  });
  const w = words.value.puzzle;
  return (
    <Scroller place={place} class="puzzle-history" label={w.history}>
      <DrawnLanes
        layout={layout}
        selected={changed}
        verdict={restored ? undefined : game.harm && harmTitle(game.harm.kind, language.value)}
      />
      {layout.events.length === 0 && <p class="quiet">{w.nothingYet}</p>}
    </Scroller>
  );
};

/** Returns the index in the trace of the first event of `other` that looks different. If `other` only ends earlier, its last. */
function firstDifference({ events }: Layout, other: Layout): number | undefined {
  const found = other.events.find(({ rows }, i) => JSON.stringify(rows) !== JSON.stringify(events[i]?.rows));
  return (found ?? other.events.at(-1))?.index;
}
