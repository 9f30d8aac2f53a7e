/**
 * A graph of transactions in flat arrays, and the cycles in it. Strongly connected components after Tarjan, "Depth-first search
 * and linear graph algorithms" (SIAM J. Comput. 1(2), 1972): linear in the number of edges.
 */

/**
 * `ww`, `wr` and `rw` are Adya's dependencies. `realtime` means that a transaction ended before another began. `next` leads
 * from a helper node to a transaction: an edge to the helper node and a `next` edge are one dependency together. With a
 * helper node, few edges connect many transactions with many others.
 */
export type EdgeKind = 'ww' | 'wr' | 'rw' | 'next' | 'realtime';

export interface Edge {
  readonly from: number;
  readonly to: number;
  readonly kind: EdgeKind;
  /** The key that the dependency is about. Empty for `realtime`. */
  readonly key: string;
}

/** How many `rw` edges a cycle may have: any number, exactly one, or never two in a row. */
export type RwRule = 'any' | 'one' | 'nonadjacent';

/** The maximum number of edges that one search may visit. */
export interface StepBudget {
  steps: number;
}

export class DependencyGraph {
  readonly #edges: Edge[] = [];
  #size: number;
  #outgoing: { readonly start: Int32Array; readonly edges: Int32Array } | undefined;

  /** `size`: the number of nodes. */
  constructor(size: number) {
    this.#size = size;
  }

  addNode(): number {
    return this.#size++;
  }

  addEdge(from: number, to: number, kind: EdgeKind, key = ''): void {
    this.#outgoing = undefined;
    if (from !== to) this.#edges.push({ from, to, kind, key });
  }

  /** Returns a short cycle of these kinds of edges, or `undefined` if there is no cycle or the search has used up its budget. */
  findCycle(kinds: readonly EdgeKind[], rw: RwRule, budget: StepBudget): Edge[] | undefined {
    const component = this.#components(kinds);
    const candidateEdges = this.#edges.filter(
      ({ from, to, kind }) => kinds.includes(kind) && component[from] === component[to],
    );
    const starts = rw === 'any' ? candidateEdges : candidateEdges.filter(({ kind }) => kind === 'rw');
    let shortest: Edge[] | undefined;
    for (const [tried, first] of starts.entries()) {
      if (budget.steps <= 0 || (shortest !== undefined && tried >= maxStarts)) break;
      const path = this.#findPath(first, kinds, rw, component, budget);
      if (path !== undefined && (shortest === undefined || path.length + 1 < shortest.length))
        shortest = [first, ...path];
    }
    return shortest;
  }

  hasCycle(kinds: readonly EdgeKind[]): boolean {
    const component = this.#components(kinds);
    return this.#edges.some(({ from, to, kind }) => kinds.includes(kind) && component[from] === component[to]);
  }

  /** Returns the shortest path that leads from the end of the edge `first` back to its beginning. */
  #findPath(
    first: Edge,
    kinds: readonly EdgeKind[],
    rw: RwRule,
    component: Int32Array,
    budget: StepBudget,
  ): Edge[] | undefined {
    /** For each state that the search has visited: the edge that led to it, and the state before this edge. */
    const previousSteps = new Map<State, { edge: Edge; before: State }>();
    const begin = first.to * 2 + Number(rw === 'nonadjacent' && first.kind === 'rw');
    const queue = [begin];
    for (let head = 0; head < queue.length; head++) {
      const before = queue[head] as State;
      for (const edge of this.#edgesFrom(before >> 1, budget)) {
        if (!kinds.includes(edge.kind) || component[edge.to] !== component[edge.from]) continue;
        const after = stateAfter(before, edge, rw);
        if (after === undefined || previousSteps.has(after)) continue;
        previousSteps.set(after, { edge, before });
        if (after === first.from * 2) return pathTo(after, begin, previousSteps);
        queue.push(after);
      }
    }
    return undefined;
  }

  /** Returns the edges that begin at a node. Ends early if the budget is used up. */
  *#edgesFrom(node: number, budget: StepBudget): Generator<Edge> {
    const { start, edges } = this.#index();
    for (let at = start[node] as number; at < (start[node + 1] as number) && budget.steps-- > 0; at++)
      yield this.#edges[edges[at] as number] as Edge;
  }

  /**
   * Returns the edges sorted by their first node: those of node n are `edges[start[n]]` to `edges[start[n + 1] - 1]`.
   */
  #index(): { readonly start: Int32Array; readonly edges: Int32Array } {
    if (this.#outgoing !== undefined) return this.#outgoing;
    const start = new Int32Array(this.#size + 2);
    for (const { from } of this.#edges) start[from + 2] = (start[from + 2] as number) + 1;
    for (let node = 2; node < start.length; node++) start[node] = (start[node] as number) + (start[node - 1] as number);
    const edges = new Int32Array(this.#edges.length);
    for (const [at, { from }] of this.#edges.entries()) {
      const place = start[from + 1] as number;
      edges[place] = at;
      start[from + 1] = place + 1;
    }
    this.#outgoing = { start, edges };
    return this.#outgoing;
  }

  /** Gives each node the number of its strongly connected component. */
  #components(kinds: readonly EdgeKind[]): Int32Array {
    const { start, edges } = this.#index();
    const component = new Int32Array(this.#size).fill(-1);
    const order = new Int32Array(this.#size).fill(-1);
    const low = new Int32Array(this.#size);
    const next = new Int32Array(this.#size);
    const open: number[] = [];
    let visited = 0;

    /**
     * Returns the next unvisited node to which an edge leads from `node`. On the way, updates `low` for edges to visited
     * nodes that have no component yet.
     */
    const nextBelow = (node: number): number | undefined => {
      for (let at = next[node] as number; at < (start[node + 1] as number); at++) {
        const { to, kind } = this.#edges[edges[at] as number] as Edge;
        if (!kinds.includes(kind)) continue;
        if (order[to] === -1) {
          next[node] = at + 1;
          return to;
        }
        if (component[to] === -1) low[node] = Math.min(low[node] as number, order[to] as number);
      }
      next[node] = start[node + 1] as number;
      return undefined;
    };

    const enter = (node: number): number => {
      order[node] = low[node] = visited++;
      next[node] = start[node] as number;
      open.push(node);
      return node;
    };

    const leave = (node: number, above: number | undefined): void => {
      if (above !== undefined) low[above] = Math.min(low[above] as number, low[node] as number);
      if (low[node] !== order[node]) return;
      for (let member = -1; member !== node;) {
        member = open.pop() as number;
        component[member] = node;
      }
    };

    for (let root = 0; root < this.#size; root++) {
      if (order[root] !== -1) continue;
      const path = [enter(root)];
      while (path.length > 0) {
        const node = path.at(-1) as number;
        const below = nextBelow(node);
        if (below !== undefined) path.push(enter(below));
        else {
          path.pop();
          leave(node, path.at(-1));
        }
      }
    }
    return component;
  }
}

/** After the first cycle is found, the search for a shorter one ends when it has tried this many starting points. */
const maxStarts = 50;

/**
 * A state of the search: the number of a node, times two, plus one if the last edge was an `rw` that must not be
 * followed by another one.
 */
type State = number;

/**
 * Returns the state of the search after it has followed an edge, or `undefined` if `rule` forbids another `rw` edge in
 * the cycle.
 */
function stateAfter(before: State, { to, kind }: Edge, rule: RwRule): State | undefined {
  const isAfterRw = (before & 1) === 1;
  if (kind === 'rw' && (rule === 'one' || isAfterRw)) return undefined;
  const staysAfterRw = kind === 'rw' || (kind === 'next' && isAfterRw);
  return to * 2 + Number(rule === 'nonadjacent' && staysAfterRw);
}

function pathTo(
  end: State,
  start: State,
  previousSteps: ReadonlyMap<State, { readonly edge: Edge; readonly before: State }>,
): Edge[] {
  const path: Edge[] = [];
  for (let state = end; state !== start || path.length === 0;) {
    const { edge, before } = previousSteps.get(state) as { edge: Edge; before: number };
    path.unshift(edge);
    state = before;
  }
  return path;
}
