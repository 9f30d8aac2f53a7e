import { expect, test } from 'vitest';
import { type Handler, listMemberNames, replaceHandlers } from './replace-handlers.ts';

const keep = (_: string, run: Handler): Handler => run;

class Base {
  inherited(): string {
    return 'inherited';
  }

  overridden(): string {
    return 'base';
  }
}

class Counter extends Base {
  step = 2;
  #count = 0;

  override overridden(): string {
    return 'derived';
  }

  increment(): number {
    this.#count += this.step;
    return this.#count;
  }
}

test('a replacement receives the name, the arguments and the result, and the stage stays as it is', () => {
  const stage = { add: (a: number, b: number): unknown => a + b };
  const replaced = replaceHandlers(stage, (name, run) => (...args) => [name, args, run(...args)]);
  expect(replaced.add(1, 2)).toEqual(['add', [1, 2], 3]);
  expect(stage.add(1, 2)).toBe(3);
});

test('the methods of a class become own properties, and keep their instance as `this`', () => {
  const { inherited, overridden, increment } = { ...replaceHandlers(new Counter(), keep) } as Counter;
  expect([inherited(), overridden(), increment(), increment()]).toEqual(['inherited', 'derived', 2, 4]);
});

test('each function is replaced once, own ones first, and other members are left out', () => {
  const names: string[] = [];
  const replaced = replaceHandlers(Object.assign(new Counter(), { own() {} }), (name, run) => {
    names.push(name);
    return run;
  });
  expect(names).toEqual(['own', 'overridden', 'increment', 'inherited']);
  expect(Object.keys(replaced)).toEqual(names);
});

test('a call through `this` reaches the original function, not its replacement', () => {
  const stage = {
    inner: (): unknown => 'original',
    outer(): unknown {
      return this.inner();
    },
  };
  const replaced = replaceHandlers(stage, (name, run) => (name === 'inner' ? () => 'replaced' : run));
  expect([replaced.inner(), replaced.outer()]).toEqual(['replaced', 'original']);
});

test('a getter that returns a function is read once', () => {
  let reads = 0;
  const stage = {
    get handler() {
      reads += 1;
      return () => reads;
    },
  };
  expect(replaceHandlers(stage, keep).handler()).toBe(1);
});

test('a frozen stage without a prototype can be wrapped', () => {
  const stage: { handler(): number } = Object.freeze(Object.assign(Object.create(null), { handler: () => 1 }));
  expect(replaceHandlers(stage, keep).handler()).toBe(1);
});

test('the names of the members include fields, but not the constructor or the methods of Object', () => {
  expect(listMemberNames(new Counter())).toEqual(['step', 'overridden', 'increment', 'inherited']);
});
