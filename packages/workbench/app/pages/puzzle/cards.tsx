/** The heads of a puzzle's lanes: the moves that start at each node, and the requests of the client. */
import { formatMoves, type Game, type Move } from '@weekend/lessons/puzzles';
import type { FunctionComponent } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { words } from '../../messages/words.ts';
import { labelOfMove, laneOfMove } from './move-labels.ts';

interface CardsProps {
  game: Game;
  lanes: readonly string[];
  offered: readonly Move[];
  /** Whether the only move is the next step of the guided example. */
  isGuided: boolean;
  onMove(move: Move): void;
}

export const Cards: FunctionComponent<CardsProps> = ({ game, lanes, offered, isGuided, onMove }) => {
  const cards = useRef<HTMLElement>(null);
  const lastLane = useRef<string | undefined>(undefined);
  // A move can remove its own button. The focus then stays near it, so that the keyboard does not start at the top again.
  useLayoutEffect(() => {
    if (lastLane.current === undefined || document.activeElement !== document.body) return;
    const first = (selector: string): HTMLElement | null | undefined => cards.current?.querySelector(selector);
    (first(`[data-lane=${lastLane.current}] button`) ?? first('button'))?.focus({ preventScroll: true });
  }, [game.moves.length]);
  function choose(move: Move): void {
    lastLane.current = laneOfMove(move);
    onMove(move);
  }
  const w = words.value.puzzle;
  return (
    <section ref={cards} class="puzzle-cards" aria-label={w.cluster}>
      {lanes.map((lane) => (
        <fieldset key={lane} data-lane={lane} aria-labelledby={`lane-${lane}`}>
          <div class="puzzle-head">
            <h2 id={`lane-${lane}`}>{lane === 'client' ? words.value.frame.client : lane}</h2>
            {lane === 'client' && <Requests game={game} />}
          </div>
          <div class="puzzle-moves">
            {offered
              .filter((move) => laneOfMove(move) === lane)
              // A node can always restart, so this button keeps its place.
              .sort((a, b) => Number(b.do === 'restart') - Number(a.do === 'restart'))
              .map((move) => (
                <button
                  key={formatMoves([move])}
                  type="button"
                  class={isGuided ? 'primary' : `move-${move.do}`}
                  onClick={() => choose(move)}
                >
                  {labelOfMove(game, move)}
                </button>
              ))}
          </div>
        </fieldset>
      ))}
    </section>
  );
};

const Requests: FunctionComponent<{ game: Game }> = ({ game }) => {
  const w = words.value.puzzle;
  return (
    <>
      {game.client.operations.map(({ input, output, end, lastReply }, i) => {
        const request = input.kind === 'put' ? w.write(`${input.key}=${input.value}`) : w.read(input.key);
        const result = input.kind === 'put' ? w.succeeded(request) : w.returned(input.key, String(output));
        const open = lastReply === 'unknown' ? w.resultUnknown : lastReply === 'not-leader' ? w.notLeader : w.waiting;
        return <p key={i}>{end === undefined ? open(request) : result}</p>;
      })}
    </>
  );
};
