/** Formats a log entry in a few characters: `term 5: x=c`. Reads only data properties, so that it runs none of the student's code. */

type Fields = Record<string, unknown>;

/** Returns undefined unless the value has exactly an entry's shape, because a wrong shape can be the mistake. */
export function formatEntry(value: unknown, format: (part: unknown) => string): string | undefined {
  const entry = fieldsOf(value, /^command:object term:number$/);
  if (!entry) return undefined;
  const word = (text: unknown): string => (/^[\w/-]{1,40}$/.test(`${text}`) ? `${text}` : format(text));
  const options = (fields: Fields): string =>
    Object.entries(fields).reduce(
      (text, [name, part]) => (part === undefined ? text : `${text} ${name}=${format(part)}`),
      '',
    );

  const noOp = fieldsOf(entry.command, /^kind:string( lock:object)?( members:object)?$/, 'no-op');
  if (noOp) return `term ${entry.term}: no-op${options({ members: noOp.members, lock: noOp.lock })}`;

  const command = fieldsOf(entry.command, /^id:object kind:string write:object$/, 'write');
  const id = fieldsOf(command?.id, /^seq:number session:(string|null)$/);
  const write =
    fieldsOf(command?.write, /^(cas:number )?flags:number key:string kind:string value:string$/, 'put') ??
    fieldsOf(command?.write, /^(cas:number )?key:string kind:string$/, 'delete') ??
    fieldsOf(command?.write, /^kind:string prefix:string$/, 'delete-tree');
  if (!id || !write) return undefined;
  const key = word(write.key ?? write.prefix);
  const change = write.kind === 'put' ? `${key}=${word(write.value)}` : `${write.kind} ${key}`;
  const request =
    id.session === null && id.seq === 1 ? '' : ` ${id.session === null ? '' : word(id.session)}#${id.seq}`;
  return `term ${entry.term}: ${change}${options({ flags: write.flags || undefined, cas: write.cas })}${request}`;
}

/** Returns a plain object of this `kind` whose sorted fields, each as `name:type`, match `shape`. */
function fieldsOf(value: unknown, shape: RegExp, kind?: string): Fields | undefined {
  if (typeof value !== 'object' || value === null || Object.getPrototypeOf(value) !== Object.prototype)
    return undefined;
  if (!['term', 'kind', 'seq'].some((name) => Object.hasOwn(value, name))) return undefined;
  const types = Object.entries(Object.getOwnPropertyDescriptors(value)).map(
    ([name, field]) => `${name}:${field.value === null ? 'null' : typeof field.value}`,
  );
  return shape.test(types.sort().join(' ')) && (value as Fields).kind === kind ? (value as Fields) : undefined;
}
