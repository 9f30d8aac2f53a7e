/** The symbols that every picture of a cluster uses: the shapes of the roles and the colours of the terms. */

/** SVG paths around the point (0, 0). A node with its crown fits `nodeViewBox`. */
export const nodeShapes = {
  /** A circle. A crashed node and a gossip member have this shape too. */
  follower: 'M-25 0a25 25 0 1 0 50 0a25 25 0 1 0-50 0Z',
  /** A diamond. */
  candidate: 'M-4-30q4-4 8 0L30-4q4 4 0 8L4 30q-4 4-8 0L-30 4q-4-4 0-8Z',
  /** A hexagon. It is filled. For a leader that has been replaced, it is dashed and the crown is empty. */
  leader: 'M0-28 25-14v28L0 28-25 14v-28Z',
  /** Filled, above a leader. */
  crown: 'M-9-30-12-42l7 5 5-7 5 7 7-5-3 12Z',
  /** A red line, on a crashed node. */
  cross: 'M14-27l12 12M26-27 14-15',
  /** A line, on a paused node. */
  pause: 'M19-28v12M26-28v12',
} as const;

export const nodeViewBox = '-34 -46 68 80';

export const crownColour = '#c98a00';

/** The colours of the terms on a light and on a dark page, after Okabe and Ito. A picture always shows the number too. */
export const termColours: readonly (readonly [light: string, dark: string])[] = [
  ['#5a5a5a', '#b0b0b0'],
  ['#006aa6', '#56b4e9'],
  ['#a04f00', '#ffa94d'],
  ['#006f53', '#3ddbb0'],
  ['#983b75', '#f19ccb'],
  ['#755c00', '#e8db4a'],
  ['#3461a5', '#9db8ff'],
  ['#7a4b2a', '#d9a47e'],
];

/** Returns the colour of a term as a CSS value that follows the page's `color-scheme`. Later terms repeat the colours. */
export function termColour(term: number): string {
  const [light, dark] = termColours[term % termColours.length] ?? termColours[0] ?? [];
  return `light-dark(${light}, ${dark})`;
}

/** The term is missing if the picture does not know it. */
type RoleAndTerm = { role: string; term?: number | undefined };

/**
 * Returns whether a leader is drawn as an old leader: a later term has begun, and that term has a leader or has taken this leader's
 * majority. A later term alone is not enough, because a node that is cut off raises its term while the leader still commits.
 */
export function isOldLeader({ role, term = 0 }: RoleAndTerm, nodes: readonly RoleAndTerm[]): boolean {
  const ahead = nodes.filter((other) => (other.term ?? 0) > term);
  if (role !== 'leader' || ahead.length === 0) return false;
  const supporters = nodes.filter((other) => other.term !== undefined && other.term <= term);
  return ahead.some((other) => other.role === 'leader') || supporters.length <= nodes.length / 2;
}
