/** Converts TypeScript to JavaScript. */
import { transformSync } from 'amaro';

/** Replaces the types by spaces, so that all lines keep their numbers. Node's own function would print a warning. */
export const stripTypes = (text: string): string => transformSync(text, { mode: 'strip-only' }).code;
