/** Draws a node. Its shape shows its role, and its colour its term. */
import { crownColour, isOldLeader, nodeShapes, nodeViewBox } from '@weekend/trace-view/symbols';
import type { FunctionComponent } from 'preact';
import { words } from '../../messages/words.ts';
import { classes, type DrawnNode, termStyle } from './drawn.ts';
import { type LabelPlace, type Point, placeRole, ringWidth } from './geometry.ts';
import './symbols.css';

/** A node on the ring is larger than its icon, so that it has room for a term of this width. */
const [ringScale, maxTermWidth] = [1.12, 46];

/** The width of a long name, such as `node1`. It fits into the shape of each role. */
const maxNameWidth = 38;

interface NodeProps {
  node: DrawnNode;
  /** All nodes of the cluster. */
  nodes: readonly DrawnNode[];
}

/** Returns the role of a node in words. */
export function describeRole(node: DrawnNode, nodes: readonly DrawnNode[]): string {
  const w = words.value.frame;
  if (node.hasRestarted) return w.restarted;
  const role = isOldLeader(node, nodes) ? w.oldLeader : hasRival(node, nodes) ? w.rivalLeader : w.roles[node.role];
  return node.isPaused ? w.pausedRole(role) : role;
}

/** Returns whether a node is one of several leaders of the same term. */
export const hasRival = ({ name, role, term }: DrawnNode, nodes: readonly DrawnNode[]): boolean =>
  role === 'leader' && nodes.some((other) => other.name !== name && other.role === 'leader' && other.term === term);

const classOf = ({ node, nodes }: NodeProps): string =>
  classes(`node-symbol is-${node.role}`, {
    'is-old': isOldLeader(node, nodes),
    'has-rival': hasRival(node, nodes),
    'has-restarted': node.hasRestarted,
  });

const Shape: FunctionComponent<{ node: DrawnNode; scale?: number }> = ({ node: { role, isPaused }, scale = 1 }) => (
  <g key={role} class="node-shape">
    <path
      class="node-body"
      transform={`scale(${scale})`}
      d={nodeShapes[role === 'leader' || role === 'candidate' ? role : 'follower']}
    />
    {role === 'leader' && <path class="node-crown" fill={crownColour} d={nodeShapes.crown} />}
    {(role === 'down' || isPaused) && <path class="node-fault" d={isPaused ? nodeShapes.pause : nodeShapes.cross} />}
  </g>
);

/** The shape of a node in a line of text. */
export const NodeIcon: FunctionComponent<NodeProps> = ({ node, nodes }) => (
  <svg
    class={`node-icon ${classOf({ node, nodes })}`}
    style={termStyle(node.term ?? 1)}
    viewBox={nodeViewBox}
    aria-hidden="true"
  >
    <Shape node={node} />
  </svg>
);

/** A node on the ring, with its name, its term, its role and its timer. */
export const NodeSymbol: FunctionComponent<NodeProps & { place: Point; width: number; isFiring: boolean }> = (
  props,
) => {
  const { node, nodes, place, width, isFiring } = props;
  const isWide = width > ringWidth;
  const label = isWide ? placeOutside(place, width) : placeRole(place);
  // A large ring has no room for the role that most nodes have.
  const isPlain = node.role === 'member' || (node.role === 'follower' && nodes.length > 5 && !isWide);
  const { name, role, term, timerShare, note = isPlain && !node.isPaused ? '' : describeRole(node, nodes) } = node;
  const isLong = name.length > 4;
  return (
    <g class={classOf(props)} style={termStyle(term ?? 1)} transform={`translate(${place})`}>
      {timerShare !== undefined && <TimerArc share={timerShare} isUrgent={timerShare < 0.2 && role !== 'leader'} />}
      <Shape node={node} scale={ringScale} />
      <text
        class={classes('node-name', { 'is-long': isLong })}
        y={term === undefined ? 5 : -3}
        textLength={isLong ? maxNameWidth : undefined}
        lengthAdjust="spacingAndGlyphs"
      >
        {name}
      </text>
      {term !== undefined && (
        <text class="node-term" y="11" textLength={term > 9 ? maxTermWidth : undefined} lengthAdjust="spacingAndGlyphs">
          {words.value.frame.term(term)}
        </text>
      )}
      <text class="node-role" {...label}>
        {note}
      </text>
      {isWide && (
        <text class="node-vote" {...label} dy="16">
          {node.vote}
        </text>
      )}
      {isFiring && <Clock place={[-27, -22]} />}
    </g>
  );
};

/** Returns the position of the role on a wide ring: beside the node, where no link passes. */
function placeOutside([x, y]: Point, width: number): LabelPlace {
  const isCentre = Math.abs(x - width / 2) < 1;
  const isLeft = !isCentre && x < width / 2;
  return { x: isLeft ? -41 : 41, y: y < 50 ? -26 : isCentre ? 16 : 0, 'text-anchor': isLeft ? 'end' : 'start' };
}

export const TimerArc: FunctionComponent<{ share: number; isUrgent?: boolean }> = ({ share, isUrgent }) => (
  <circle
    class={classes('timer-arc', { 'is-urgent': isUrgent })}
    r="34"
    pathLength={1}
    stroke-dasharray={`${share} 1`}
    transform="rotate(-90)"
  />
);

export const Clock: FunctionComponent<{ place: Point }> = ({ place }) => (
  <g class="timer-clock" transform={`translate(${place})`}>
    <circle r="8" />
    <path d="M0-4.5V0l3 2" />
  </g>
);
