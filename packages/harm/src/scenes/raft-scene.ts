/** Builds a scene of stages 03 to 05 from the moves of a game. */
import { layOut } from '@weekend/trace-view/diagram';
import { type Game, replay, type Setup } from '../game/game.ts';
import type { HarmKind } from '../game/harm.ts';
import { parseMoves } from '../game/moves.ts';
import { type RaftStage, withHandlers } from '../game/stages.ts';
import type { Picture, Scene } from './scene.ts';

interface Script<Stage> extends Pick<Scene<Stage>, 'begins'> {
  /** The moves that prepare the cluster. The picture leaves them out. */
  start?: string;
  moves: string;
  setup?: Partial<Setup>;
  /** The harm of the run before the step. Otherwise: whether a run without harm is as the text `before` describes it. */
  before: HarmKind | ((game: Game) => boolean);
  after(game: Game): boolean;
}

export function raftScene<Stage extends object>(stage: RaftStage, script: Script<Stage>): Scene<Stage> {
  const { start = '', moves, setup, before, after, ...rest } = script;
  return {
    ...rest,
    async play(handlers, loadRaft) {
      const stages = withHandlers(await loadRaft(), stage, handlers);
      const game = replay(stages, { size: 3, seed: 1, ...setup }, parseMoves(start), true);
      const first = game.trace.length;
      for (const move of parseMoves(moves)) game.play(move);
      const isBefore = typeof before === 'string' ? game.harm?.kind === before : !game.isOver && before(game);
      const works = !game.isOver && after(game);
      if (!works && !isBefore) return undefined;
      return { outcome: works ? 'after' : 'before', picture: draw(game, first) };
    },
  };
}

/** Draws the events from the index `first` on. An election shows all nodes, because the silent ones count for its majority. */
function draw({ trace, deciding, nodes, client }: Game, first: number): Picture {
  const lanes = client.operations.length === 0 ? nodes : undefined;
  const layout = layOut(trace, { deciding, lanes, isByHand: true, maxEvents: 40 });
  const heads = lanes?.map((name) => ({ name, player: '' })) ?? layout.heads;
  return { kind: 'lanes', layout: { ...layout, heads, events: layout.events.filter(({ index }) => index >= first) } };
}

/** Returns whether the log of each node contains a write. */
export const stores = (game: Game, ...nodes: string[]): boolean =>
  nodes.every((node) => game.state(node)?.log.some(({ command }) => command.kind === 'write'));

/** Returns whether the client has learned that its first write succeeded. */
export const isConfirmed = ({ client }: Game): boolean => client.writes[0]?.output === true;
