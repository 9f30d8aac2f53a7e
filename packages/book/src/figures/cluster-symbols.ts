/** Draws nodes and log entries with the symbols that the workbench uses. */
import { crownColour, nodeShapes, termColour } from '@weekend/trace-view/symbols';

export type Role = 'follower' | 'candidate' | 'leader';

/** Draws the shape of a role around a point. At scale 1, it is 50 pixels wide. An old leader is only outlined. */
export function drawRole(x: number, y: number, role: Role, term: number, scale: number, isOld = false): string {
  const colour = termColour(term);
  const fill = role === 'leader' && !isOld ? colour : 'none';
  const style = `fill:${fill};stroke:${colour};stroke-width:${1.5 / scale}${isOld ? ';stroke-dasharray:8 5' : ''}`;
  const crownStyle = isOld ? 'fill="none" stroke="var(--diagram-muted)" stroke-width="2"' : `fill="${crownColour}"`;
  const crown = role === 'leader' ? `<path d="${nodeShapes.crown}" ${crownStyle}/>` : '';
  return `<g transform="translate(${x} ${y}) scale(${scale})"><path d="${nodeShapes[role]}" style="${style}"/>${crown}</g>`;
}

interface EntryLook {
  term: number;
  width: number;
  isCommitted?: boolean;
  /** Whether the leader has another entry at this index. */
  conflicts?: boolean;
}

/** Draws the box of a log entry, 36 pixels high. A committed entry is filled. */
export function drawEntryBox(x: number, y: number, { term, width, isCommitted, conflicts }: EntryLook): string {
  const colour = termColour(term);
  const style = `fill:${colour};fill-opacity:${isCommitted ? 1 : 0.08};stroke:${colour};stroke-width:1.5`;
  return `<rect x="${x}" y="${y}" width="${width}" height="36" rx="6" style="${style}"${conflicts ? ' stroke-dasharray="4 3"' : ''}/>`;
}
