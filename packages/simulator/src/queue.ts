/**
 * A queue of future events, earliest first. Events at the same time keep the order in which they were added. Implemented as a
 * binary heap.
 */
export class Queue<Item> {
  #at: number[] = [];
  #order: number[] = [];
  #items: Item[] = [];
  #addedCount = 0;

  /** The time of the first item, or infinity. */
  get nextAt(): number {
    return this.#items.length === 0 ? Number.POSITIVE_INFINITY : (this.#at[0] as number);
  }

  get next(): Item | undefined {
    return this.#items[0];
  }

  /** All items, in no particular order. */
  get items(): readonly Item[] {
    return this.#items;
  }

  /** Returns a copy in which `copyItem(item)` replaces each item. */
  fork(copyItem: (item: Item) => Item): Queue<Item> {
    const fork = new Queue<Item>();
    fork.#at = this.#at.slice();
    fork.#order = this.#order.slice();
    fork.#items = this.#items.map(copyItem);
    fork.#addedCount = this.#addedCount;
    return fork;
  }

  add(at: number, item: Item): void {
    const order = this.#addedCount++;
    let index = this.#items.length;
    this.#items.push(item);
    while (index > 0) {
      const parent = (index - 1) >> 1;
      // A new item stays behind items with the same time.
      if ((this.#at[parent] as number) <= at) break;
      this.#move(parent, index);
      index = parent;
    }
    this.#put(index, at, order, item);
  }

  take(): Item | undefined {
    const first = this.#items[0];
    const last = this.#items.pop();
    if (first === undefined || last === undefined || this.#items.length === 0) return first;
    const size = this.#items.length;
    const at = this.#at[size] as number;
    const order = this.#order[size] as number;
    let index = 0;
    for (;;) {
      let child = 2 * index + 1;
      if (child >= size) break;
      if (child + 1 < size && this.#isBefore(child + 1, this.#at[child] as number, this.#order[child] as number))
        child++;
      if (!this.#isBefore(child, at, order)) break;
      this.#move(child, index);
      index = child;
    }
    this.#put(index, at, order, last);
    return first;
  }

  #isBefore(index: number, at: number, order: number): boolean {
    const ownTime = this.#at[index] as number;
    return ownTime < at || (ownTime === at && (this.#order[index] as number) < order);
  }

  #move(from: number, to: number): void {
    this.#put(to, this.#at[from] as number, this.#order[from] as number, this.#items[from] as Item);
  }

  #put(index: number, at: number, order: number, item: Item): void {
    this.#at[index] = at;
    this.#order[index] = order;
    this.#items[index] = item;
  }
}
