/** Explains the symbols of the picture. It draws them with the components of the picture itself. */
import { useSignal } from '@preact/signals';
import type { ComponentChildren, FunctionComponent } from 'preact';
import type { Words } from '../../messages/en.ts';
import { words } from '../../messages/words.ts';
import { Dialog } from '../parts/dialog.tsx';
import { type DrawnEntry, type DrawnMessage, type DrawnNode, termStyle } from './drawn.ts';
import { Entry } from './log-table.tsx';
import { MessageLabel } from './messages.tsx';
import { Clock, NodeIcon, TimerArc } from './node-symbol.tsx';
import { LinkLine } from './ring.tsx';
import './legend.css';

/** The line below a log table: the two most important symbols, and a button that shows all. */
export const LegendLine: FunctionComponent<{ hasLog: boolean }> = ({ hasLog }) => {
  const isOpen = useSignal(false);
  const w = words.value.frame;
  return (
    <div class="legend-line">
      {hasLog && (
        <span aria-hidden="true">
          <i /> {w.stored} <i class="is-committed" /> {w.committed}
        </span>
      )}
      <button type="button" onClick={() => (isOpen.value = true)}>
        {w.symbols}
      </button>
      <Dialog open={isOpen} title={w.symbols}>
        <Legend />
      </Dialog>
    </div>
  );
};

export const Legend: FunctionComponent = () => {
  const w = words.value.frame;
  return (
    <div class="legend">
      <p>{w.colours}</p>
      <ul class="bare-list">
        {listSymbols(w).map(([symbol, meaning]) => (
          <li key={meaning}>
            <span aria-hidden="true">{symbol}</span>
            {meaning}
          </li>
        ))}
      </ul>
    </div>
  );
};

function listSymbols(w: Words['frame']): [symbol: ComponentChildren, meaning: string][] {
  const node = (role: DrawnNode['role'], more: Partial<DrawnNode> = {}): ComponentChildren => {
    const leader: DrawnNode = { name: 'n1', role: 'leader', term: 2, log: [], facts: {} };
    return <NodeIcon node={{ ...leader, role, ...more }} nodes={[leader]} />;
  };
  const entry = (more: Partial<DrawnEntry>, marks = {}): ComponentChildren => (
    <Entry entry={{ index: 1, term: 2, kind: 'stored', ...more }} {...marks} />
  );
  const small = (content: ComponentChildren): ComponentChildren => (
    <svg class="cluster-ring" viewBox="-28 -14 56 28" style={termStyle(2)} aria-hidden="true">
      {content}
    </svg>
  );
  const message = (more: Partial<DrawnMessage>, text = 'x=A'): ComponentChildren =>
    small(<MessageLabel message={{ term: 2, fate: 'arrives', ...more }} text={text} />);
  const link = (isBoth: boolean): ComponentChildren =>
    small(<LinkLine a={[-28, 0]} b={[28, 0]} isCut={[true, isBoth]} />);
  return [
    [node('follower'), w.roles.follower],
    [node('candidate'), w.roles.candidate],
    [node('leader'), w.roles.leader],
    [node('leader', { term: 1 }), w.legend.oldLeader],
    [node('down'), w.roles.down],
    [node('follower', { isPaused: true }), w.paused],
    [entry({}), w.legend.stored],
    [entry({ kind: 'committed' }), w.committed],
    [entry({ kind: 'committed', isUnapplied: true }), w.unapplied],
    [entry({ kind: 'snapshot' }), w.snapshot],
    [entry({ conflicts: true }), w.conflict],
    [entry({ kind: 'committed' }, { isUnsafe: true }), w.unsafe],
    [entry({}, { isNew: true }), w.legend.changed],
    [small(<circle class="focus-halo" r="14" />), w.legend.focus],
    [message({}), w.legend.request],
    [message({ isReply: true }, '✓'), w.legend.reply],
    [message({ fate: 'waits' }), w.legend.delayed],
    [message({ fate: 'lost' }), w.legend.lost],
    [link(true), w.legend.cut],
    [link(false), w.legend.cutOneWay],
    [small(<Clock place={[0, 0]} />), w.legend.fires],
    [
      small(
        <g transform="scale(0.36)">
          <TimerArc share={0.7} />
        </g>,
      ),
      w.legend.timer,
    ],
  ];
}
