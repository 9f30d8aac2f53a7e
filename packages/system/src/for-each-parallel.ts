/** Runs an async task for each item of a list, several at a time. */

/**
 * Runs `task` for each item. After a failure, waits for the tasks that are already running, and then throws the first error.
 * Docker can handle the default number of parallel requests.
 */
export async function forEachParallel<T>(
  items: readonly T[],
  task: (item: T) => Promise<unknown>,
  { maxParallel = 32 } = {},
): Promise<void> {
  const queue = [...items];
  const failures: unknown[] = [];
  const worker = async () => {
    for (let item = queue.shift(); item !== undefined && failures.length === 0; item = queue.shift())
      await task(item).catch((error) => failures.push(error));
  };
  await Promise.all(Array.from({ length: Math.min(maxParallel, items.length) }, worker));
  if (failures.length > 0) throw failures[0];
}
