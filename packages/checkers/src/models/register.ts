/**
 * The model of a register: a value that can be read, written, and replaced if it has an expected value
 * (compare-and-set).
 */
import type { Model } from './model.ts';

export type Value = string | number | bigint | boolean | null;

/** `key` is the name of the register, for `keyedRegisterModel`. */
export type RegisterInput = { readonly key?: string } & (
  | { readonly kind: 'read' }
  | { readonly kind: 'write'; readonly value: Value }
  | { readonly kind: 'cas'; readonly from: Value; readonly to: Value }
);

/** A read returns the value, a write returns `null`, and a compare-and-set returns whether it changed the value. */
export type RegisterOutput = Value;

export const registerModel: Model<Value, RegisterInput, RegisterOutput> = {
  name: 'register',
  initial: null,

  step(state, input, output) {
    switch (input.kind) {
      case 'read':
        return output === undefined || output === state ? state : undefined;
      case 'write':
        return input.value;
      case 'cas': {
        const sets = state === input.from;
        if (output !== undefined && output !== sets) return undefined;
        return sets ? input.to : state;
      }
      default:
        return input satisfies never;
    }
  },

  readOnly: (input, output) => input.kind === 'read' || (input.kind === 'cas' && output === false),

  access(input, output) {
    switch (input.kind) {
      case 'read':
        return { kind: 'read', key: '', value: output };
      case 'write':
        return { kind: 'write', key: '', value: input.value };
      case 'cas':
        return undefined;
      default:
        return input satisfies never;
    }
  },

  growth: {
    sets(input) {
      switch (input.kind) {
        case 'read':
          return undefined;
        case 'write':
          return input.value;
        case 'cas':
          return input.to;
        default:
          return input satisfies never;
      }
    },
    mayYetAnswer: (state, input, output) => input.kind !== 'read' || state === output,
  },

  describe(input, output) {
    switch (input.kind) {
      case 'read':
        return output === undefined ? 'read' : `read → ${quoteText(output)}`;
      case 'write':
        return `write ${quoteText(input.value)}`;
      case 'cas':
        return `cas ${quoteText(input.from)} to ${quoteText(input.to)}${output === undefined ? '' : output ? ' → done' : ' → refused'}`;
      default:
        return input satisfies never;
    }
  },
};

/** The model of several registers, one for each key. */
export const keyedRegisterModel: Model<Value, RegisterInput, RegisterOutput> = {
  ...registerModel,
  partition: ({ key = '' }) => key,
  access(input, output) {
    const access = registerModel.access?.(input, output);
    return access && { ...access, key: input.key ?? '' };
  },
  describe: (input, output) => `${input.key}: ${registerModel.describe?.(input, output)}`,
};

/** Formats a value so that the text `"5"` differs from the number 5. JSON would print an infinite number as `null`. */
const quoteText = (value: Value): string => (typeof value === 'string' ? JSON.stringify(value) : String(value));
