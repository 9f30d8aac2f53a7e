/** The heads of a puzzle's lanes: the present state of the client and of each node, and the moves that start there. */
import { formatMoves, type Game, type Move } from '@weekend/harm/puzzles';
import { type Entry, membersAt, type State } from '@weekend/raft';
import { describeFacts } from '@weekend/trace-view/words';
import type { FunctionComponent } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { language, words } from '../../messages/words.ts';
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
      {lanes.map((lane) => {
        const state = lane === 'client' ? undefined : game.state(lane);
        return (
          <fieldset key={lane} data-lane={lane} aria-labelledby={`lane-${lane}`}>
            <div class={`puzzle-state ${state?.role.kind ?? ''}`}>
              <h2 id={`lane-${lane}`}>{state ? lane : w.client}</h2>
              {state ? (
                <NodeState
                  state={state}
                  hasLog={lanes.includes('client')}
                  hasVoters={game.setup.changesMembers === true}
                />
              ) : (
                <Requests game={game} />
              )}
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
        );
      })}
    </section>
  );
};

const NodeState: FunctionComponent<{ state: State; hasLog: boolean; hasVoters: boolean }> = ({
  state,
  hasLog,
  hasVoters,
}) => {
  const { role, vote } = describeFacts(state, language.value);
  const w = words.value.puzzle;
  return (
    <>
      <p>{role}</p>
      <p>{vote}</p>
      {hasVoters && <p>{w.voters(membersAt(state).members.voters)}</p>}
      {hasLog && state.log.length === 0 && <p>{w.emptyLog}</p>}
      {state.log.length > 0 && (
        <ol aria-label={w.log}>
          {state.log.map((entry, i) => (
            <li key={i}>
              {i + 1}: {w.entry(formatEntry(entry), entry.term)} {i < state.commitIndex && <b>✓&nbsp;{w.committed}</b>}
            </li>
          ))}
        </ol>
      )}
    </>
  );
};

function formatEntry({ command }: Entry): string {
  if (command.kind === 'no-op' && command.members) return words.value.puzzle.voters(command.members.voters);
  return command.kind === 'write' && command.write.kind === 'put'
    ? `${command.write.key}=${command.write.value}`
    : 'no-op';
}

const Requests: FunctionComponent<{ game: Game }> = ({ game }) => {
  const w = words.value.puzzle;
  return (
    <>
      {game.client.operations.map(({ input, output, end }, i) => {
        const request = input.kind === 'put' ? w.write(`${input.key}=${input.value}`) : w.read(input.key);
        const result = input.kind === 'put' ? w.succeeded(request) : w.returned(input.key, String(output));
        return <p key={i}>{end === undefined ? w.waiting(request) : result}</p>;
      })}
    </>
  );
};
