/** Reads the stack of an error in Node.js and in all browsers. */

/** Firefox and Safari write a frame as `name@place`. */
const otherFormat = /^([^@:]*)@((?:file|blob|https?):.*:\d+:\d+)$/;

/** Returns the frames as Node.js writes them: `at name (place)` or `at place`, the innermost first. */
export const stackFrames = ({ stack = '' }: Error): string[] =>
  stack
    .split('\n')
    .map((line) =>
      line.trim().replace(otherFormat, (_, name, place) => (name ? `at ${name} (${place})` : `at ${place}`)),
    )
    .filter((line) => line.startsWith('at '));
