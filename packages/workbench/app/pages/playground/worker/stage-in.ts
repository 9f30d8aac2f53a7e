/** Finds the stage whose file has thrown an error. */

/** Returns the stage of the innermost file in a stack trace. WebKit names a file of the site only by its address, a key of `stages`. */
export function stageIn(stack: string, stages: ReadonlyMap<string, string>): string {
  const [byAddress] = stack.split(/@|:\d+:\d+$/m).flatMap((part) => stages.get(part) ?? []);
  return /\/exercises\/\d+-([\w-]+)\//.exec(stack)?.[1] ?? byAddress ?? 'election';
}
