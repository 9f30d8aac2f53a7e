/** Draws the nodes on a ring, with their links and messages. Screen readers get the same facts from the log table. */
import type { Link } from '@weekend/trace-view/film';
import type { FunctionComponent } from 'preact';
import { words } from '../../messages/words.ts';
import type { DrawnMessage, DrawnNode } from './drawn.ts';
import { type Point, pathBetween, type RingLayout } from './geometry.ts';
import { Messages } from './messages.tsx';
import { NodeSymbol } from './node-symbol.tsx';

export interface RingProps {
  layout: RingLayout;
  nodes: readonly DrawnNode[];
  cut: readonly Link[];
  messages?: readonly DrawnMessage[];
  /** The nodes whose timer fires. */
  firing?: readonly (string | undefined)[];
  /** The node to look at. */
  focus?: string | undefined;
}

export const Ring: FunctionComponent<RingProps> = ({ layout, nodes, cut, messages = [], firing = [], focus }) => {
  const placeOf = (name: string): Point => layout.places.get(name) ?? [0, 0];
  const isCut = (from: string, to: string): boolean => cut.some((link) => link.from === from && link.to === to);
  const pairs = nodes.flatMap(({ name: a }, i) => nodes.slice(i + 1).map(({ name: b }) => [a, b] as const));
  const w = words.value.frame;
  const cutInWords = pairs.flatMap(([a, b]) => {
    if (isCut(a, b)) return isCut(b, a) ? w.cutBoth(a, b) : w.cutOneWay(a, b);
    return isCut(b, a) ? w.cutOneWay(b, a) : [];
  });
  return (
    <>
      <svg class="cluster-ring" viewBox={`0 0 ${layout.width} ${layout.height}`} aria-hidden="true">
        {focus && layout.places.has(focus) && (
          <circle class="focus-halo" transform={`translate(${placeOf(focus)})`} r="39" />
        )}
        {pairs.map(([a, b]) => (
          <LinkLine key={`${a} ${b}`} a={placeOf(a)} b={placeOf(b)} isCut={[isCut(a, b), isCut(b, a)]} />
        ))}
        {layout.places.has('client') && (
          <g class="client-symbol" transform={`translate(${placeOf('client')})`}>
            <path d="M-14-13h28v19h-28zM-20 11h40" />
            <text y="28">{w.client}</text>
          </g>
        )}
        {nodes.map((node) => (
          <NodeSymbol
            key={node.name}
            {...{ node, nodes }}
            place={placeOf(node.name)}
            width={layout.width}
            isFiring={firing.includes(node.name)}
          />
        ))}
        <Messages {...{ messages, nodes, layout }} />
      </svg>
      {cutInWords.length > 0 && <p class="visually-hidden">{cutInWords.join(' ')}</p>}
    </>
  );
};

interface LinkProps {
  a: Point;
  b: Point;
  isCut: readonly [fromA: boolean, fromB: boolean];
}

/** A broken link has two strokes. If only one direction is broken, an arrow head runs into one stroke. */
export const LinkLine: FunctionComponent<LinkProps> = ({ a, b, isCut: [fromA, fromB] }) => {
  const path = fromA ? pathBetween(a, b) : pathBetween(b, a);
  const isBoth = fromA && fromB;
  return (
    <g class={fromA || fromB ? 'link-symbol is-cut' : 'link-symbol'}>
      <line x1={a[0]} y1={a[1]} x2={b[0]} y2={b[1]} />
      {(fromA || fromB) && (
        <path
          transform={`translate(${path.at(isBoth ? 0.5 : 0.3)}) rotate(${path.angle})`}
          d={isBoth ? 'M-5 6-1-6M1 6 5-6' : 'M-8-5 0 0-8 5ZM4-8V8'}
        />
      )}
    </g>
  );
};
