/**
 * Wraps each function of a stage, so that a grader or a lesson can observe, check or replace its calls. This file is in
 * `protocol` because the sandbox of `class grade` cannot read `grading`.
 */

export type Handler = (...args: unknown[]) => unknown;

/**
 * Returns a plain object with the result of `replace` for each function of the stage, and without its other members.
 * `run` calls the original function with the stage as `this`.
 */
export function replaceHandlers<Stage extends object>(
  stage: Stage,
  replace: (name: keyof Stage & string, run: Handler) => Handler,
): Stage {
  const replaced: [name: string, handler: Handler][] = [];
  for (const name of listMemberNames(stage)) {
    const member: unknown = stage[name];
    if (typeof member === 'function') replaced.push([name, replace(name, member.bind(stage))]);
  }
  return Object.fromEntries(replaced) as Stage;
}

/** Returns the names of a stage's properties. A stage may be an instance of a class, so they include its methods. */
export function listMemberNames<Stage extends object>(stage: Stage): (keyof Stage & string)[] {
  const names = new Set<string>();
  for (let each: object = stage; each !== null && each !== Object.prototype; each = Object.getPrototypeOf(each))
    for (const name of Object.getOwnPropertyNames(each)) if (name !== 'constructor') names.add(name);
  return [...names] as (keyof Stage & string)[];
}
