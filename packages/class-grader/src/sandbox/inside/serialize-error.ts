/**
 * Converts an error that a handler threw, so that it can be sent to the judge. Also accepts values that are not errors, and never
 * throws.
 */
import type { ThrownError } from '../../wire/wire-messages.ts';

const maxFrames = 20;
const maxTextLength = 2_000;

/** The name is empty if the value is not an `Error`. */
export function serializeError(error: unknown): ThrownError {
  try {
    if (!(error instanceof Error)) return { name: '', message: shorten(String(error)), frames: [] };
    const lines = String(error.stack ?? '').split('\n');
    const frames = lines.filter((line) => line.trim().startsWith('at ')).slice(0, maxFrames);
    const handler: unknown = Reflect.get(error, 'handler');
    return {
      name: shorten(String(error.name)),
      message: shorten(String(error.message)),
      frames: frames.map(shorten),
      ...(typeof handler === 'string' && { handler: shorten(handler) }),
    };
  } catch {
    return { name: '', message: 'an error that cannot be displayed', frames: [] };
  }
}

const shorten = (text: string): string => text.slice(0, maxTextLength);
