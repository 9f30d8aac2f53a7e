/** Writes the code that records values. Each scope has a variable of its own, so async code records into the call that started it. */
import type { AnyNode } from 'acorn';
import type { Insertion } from '../insertion.ts';
import { type Role, type Site, valueRecorderName } from './site.ts';
import { isFunction, isLoop, isQuotedInErrors, methodOf, nameOf, pathOf, receiverOf } from './syntax.ts';

const maxLabelLength = 40;

export class Probes {
  readonly insertions: Insertion[] = [];
  readonly #sites: Site[] = [];
  readonly #source: string;
  readonly #paths: ReadonlyMap<AnyNode, readonly AnyNode[]>;

  /** `paths` has the nodes from the program down to each node. */
  constructor(source: string, paths: ReadonlyMap<AnyNode, readonly AnyNode[]>) {
    this.#source = source;
    this.#paths = paths;
  }

  /** Returns the code that must come first in the file. */
  header(file: string): string {
    const sites = JSON.stringify(this.#sites).replace(/[\u2028\u2029]/g, ' ');
    return `const __v0 = ${valueRecorderName}(${JSON.stringify(file)}, ${sites});`;
  }

  /** Returns the code of a node on one line, without the spaces that its types have left. */
  textOf({ start, end }: AnyNode): string {
    const text = this.#source
      .slice(start, end)
      .replace(/\s+/g, ' ')
      .replace(/ (?=[.,)[\]])/g, '');
    return text.length > maxLabelLength ? `${text.slice(0, maxLabelLength - 12)}…${text.slice(-11)}` : text;
  }

  /** Records the value of an expression. A later call for the same node records later. */
  watch(node: AnyNode, role: Role, label: string = this.textOf(node)): void {
    if (!this.#canWatch(node)) return;
    const parent = this.#path(node).at(-2);
    const key = parent?.type === 'Property' && parent.shorthand ? `${this.#source.slice(node.start, node.end)}:` : '';
    const site = this.#add(node, role, label);
    this.#wrap(node, `${key} ${this.#scopeOf(node)}.saw(${site},(`, '))');
  }

  /** Records a variable or a field before or after an expression, such as a list after its `sort`. */
  watchPath(node: AnyNode, watched: AnyNode, when: 'before' | 'after'): void {
    const path = pathOf(watched);
    if (!path || !this.#canWatch(node)) return;
    const site = this.#add(node, { role: when === 'before' ? 'input' : 'result' }, this.textOf(watched));
    const read = `${this.#scopeOf(node)}.read(${site},${path})`;
    if (when === 'before') this.#wrap(node, `(${read},`, ')');
    else this.#wrap(node, '[', `,${read}][0]`);
  }

  /** Records that a loop starts, and the list that it reads. */
  watchLoop(loop: AnyNode, list: AnyNode | undefined): void {
    if (!this.#canWatch(loop) || this.#path(loop).at(-2)?.type === 'LabeledStatement') return;
    // The result of `Object.keys` and the like is always a list, so no error quotes it.
    if (list && nameOf(receiverOf(list)) === 'Object') {
      this.#wrap(list, ` ${this.#scopeOf(loop)}.saw(${this.#add(loop, { role: 'loop' }, this.textOf(list))},`, ')');
      return;
    }
    const path = list && pathOf(list);
    const site = this.#add(loop, { role: 'loop' }, path ? this.textOf(list) : '');
    this.#wrap(loop, `{${this.#scopeOf(loop)}.read(${site},${path ?? 0});`, '}');
  }

  /** Begins a scope in the body of a function or a loop, and records its variables. */
  beginScope(owner: AnyNode & { body: AnyNode }, role: 'function' | 'callback' | 'pass', variables: string[]): void {
    const { body } = owner;
    const site = this.#add(owner, { role }, '');
    for (const name of variables) this.#add(owner, { role: 'parameter' }, name);
    const [name, scope] = [this.#scopeOf(body), `${this.#scopeOf(owner)}.enter(${[site, ...variables]})`];
    const order = this.#path(owner).length - 0.75;
    if (body.type === 'BlockStatement') this.insertions.push([body.start + 1, order - 0.5, `const ${name}=${scope};`]);
    else if (isLoop(owner))
      this.insertions.push([body.start, order, `{const ${name}=${scope};`], [body.end, -order, '}']);
    else this.insertions.push([body.start, order, `((${name})=>(`], [body.end, -order, `))(${scope})`]);
  }

  /** Returns whether a function or a loop gets a scope. A callback without a block gets one only if it searches a list. */
  hasScope(node: AnyNode): node is AnyNode & { body: AnyNode } {
    if (node.type !== 'ArrowFunctionExpression' || !node.expression) return isFunction(node) || isLoop(node);
    const parent = this.#path(node).at(-2) ?? node;
    return (
      !node.async && !isFunction(node.body) && (!('callee' in parent) || /^(find|some$|every$)/.test(methodOf(parent)))
    );
  }

  #path(node: AnyNode): readonly AnyNode[] {
    return this.#paths.get(node) ?? [];
  }

  #scopeOf(node: AnyNode): string {
    const path = this.#path(node);
    return `__v${path.filter((each, i) => this.hasScope(each) && each.body === path[i + 1]).length}`;
  }

  #canWatch(node: AnyNode): boolean {
    const path = this.#path(node);
    const inside = path.slice(Math.max(0, path.findLastIndex(isFunction)));
    const [owner = node, body] = inside;
    const isUnsafe = (each: AnyNode, i: number): boolean =>
      i > 0 && (isQuotedInErrors(each, inside[i - 1] as AnyNode) || /Chain|Class/.test(inside[i - 1]?.type ?? ''));
    return this.hasScope(owner) && owner.body === body && !inside.some(isUnsafe);
  }

  #add(node: AnyNode, role: Role, label: string): number {
    const statement = this.#path(node).findLast((each) => isFunction(each) || /Statement|Declaration/.test(each.type));
    return this.#sites.push({ ...role, label, line: lineOf(node), statement: lineOf(statement ?? node) }) - 1;
  }

  /** The order lies between the depth of the node and that of its parent, which the probes of lines use. */
  #wrap(node: AnyNode, before: string, after: string): void {
    const order = this.#path(node).length - 1.25 - this.#sites.length / 1e6;
    this.insertions.push([node.start, order, before], [node.end, -order, after]);
  }
}

export const lineOf = ({ loc }: AnyNode): number => loc?.start.line ?? 0;
