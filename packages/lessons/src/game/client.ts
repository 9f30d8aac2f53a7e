/** The client of a game: it creates the requests, and records the replies as a history. */
import { type Completion, type KvInput, type KvOutput, kvModel, linearizable } from '@weekend/checkers';
import type { Answer, ClientOperation, Command, Request, RequestId } from '@weekend/raft';
import type { Ask } from './moves.ts';

export const clientAddress = 'client';

export interface Operation {
  request: Request;
  input: KvInput;
  /** The times of the first request and of the first result, by a counter. */
  call: number;
  end?: number;
  /** The value that a read returned, or whether a write was done. */
  output?: KvOutput;
  /** The index that the reply to a write named. */
  index?: number;
  /** The number of copies that were sent and not refused with `not-leader`. */
  openCopies: number;
  replies: number;
  /** The kind of the last reply, until the client sends the request again. */
  lastReply?: Answer['kind'] | undefined;
}

export interface ClientOptions {
  /** Whether all writes use the key x. Otherwise each write has its own key, so that no later write hides its loss. */
  hasOneKey?: boolean;
  /** Whether a write continues the session of the previous write, if that one has its result. */
  keepsSession?: boolean;
}

const keys = 'xyzuvwpqrst';

export class Client {
  readonly operations: Operation[] = [];
  readonly #options: ClientOptions;
  #clock = 0;

  constructor(options: ClientOptions) {
    this.#options = options;
  }

  get writes(): Operation[] {
    return this.operations.filter(({ input }) => input.kind !== 'get');
  }

  /** Creates a request. The values of the writes are A, B, C and so on. A read asks for the last key that was written. */
  begin(kind: Ask, ownKey?: string): Operation {
    const { writes } = this;
    const value = String.fromCharCode(65 + writes.length);
    const readKey = writes.findLast(({ output, input }) => output && keys.includes(input.key))?.input.key ?? 'x';
    const writeKey = this.#options.hasOneKey ? 'x' : (keys[writes.length] ?? 'x');
    const isRead = kind === 'get' || kind === 'list';
    const key = ownKey ?? (isRead ? readKey : writeKey);
    const first = writes.find(({ output, input }) => output && input.key === key && writtenValue(input) !== null);
    const [ask, input] = formsOf(kind, key, value, first);
    const previous = writes.at(-1);
    const continues = !isRead && this.#options.keepsSession && previous?.end !== undefined;
    const id = continues
      ? { ...previous.request.id, seq: previous.request.id.seq + 1 }
      : { session: `session-of-client-${this.operations.length + 1}`, seq: 1 };
    const operation: Operation = {
      request: { kind: 'Request', id, ask },
      input,
      call: ++this.#clock,
      openCopies: 0,
      replies: 0,
    };
    this.operations.push(operation);
    return operation;
  }

  /** Returns the latest request of a session if it has this id. A client ignores replies to its earlier requests. */
  waitingFor(id: RequestId): Operation | undefined {
    const operation = this.operations.findLast(({ request }) => request.id.session === id.session);
    return operation?.request.id.seq === id.seq ? operation : undefined;
  }

  /** Records a reply. Returns whether it is the first result of this operation. */
  receive(operation: Operation, answer: Answer): boolean {
    operation.replies += 1;
    operation.lastReply = answer.kind;
    if (answer.kind === 'not-leader') operation.openCopies -= 1;
    if (operation.end !== undefined) return false;
    if (answer.kind === 'written' && operation.input.kind !== 'get') operation.output = answer.done;
    else if (answer.kind === 'read' && operation.input.kind === 'get')
      operation.output = answer.pairs[0]?.value ?? null;
    else return false;
    if (answer.kind === 'written') operation.index = answer.index;
    operation.end = ++this.#clock;
    return true;
  }

  /** Returns whether a single correct store could have sent all results so far. */
  isConsistent(): boolean {
    const history = this.operations.map((each, process) => ({ ...each, process, completion: completionOf(each) }));
    return linearizable(history, kvModel).kind !== 'illegal';
  }
}

/** Returns an operation for the store and for the checker. `swap` expects the result of `expected`. */
function formsOf(kind: Ask, key: string, value: string, expected: Operation | undefined): [ClientOperation, KvInput] {
  const put = { kind: 'put', key, value, flags: 0 } as const;
  if (kind === 'put') return [put, put];
  const deletion = { kind: 'delete', key } as const;
  const read = { kind: 'get', key } as const;
  if (kind === 'delete') return [deletion, deletion];
  if (kind === 'prune') return [{ kind: 'delete-tree', prefix: key }, deletion];
  if (kind === 'get') return [{ ...read, mode: 'consistent' }, read];
  if (kind === 'list') return [{ kind, prefix: key, mode: 'consistent' }, read];
  // Without a successful put, `swap` expects an index that the key cannot have.
  const [cas, from] =
    kind === 'create' ? [0, null] : [expected?.index ?? 99, expected ? writtenValue(expected.input) : '?'];
  return [
    { ...put, cas },
    { kind: 'cas', key, from, to: value },
  ];
}

/** Returns whether the reply says that the write had no effect. */
export const wasRefused = ({ output, openCopies }: Operation): boolean =>
  output === false || (output === undefined && openCopies === 0);

export const writtenValue = (input: KvInput): string | null =>
  input.kind === 'put' ? input.value : input.kind === 'cas' ? input.to : null;

function completionOf({ input, end, output = null, openCopies }: Operation): Completion<KvOutput> {
  if (end === undefined) return { kind: input.kind !== 'get' && openCopies > 0 ? 'info' : 'fail' };
  if (input.kind === 'get' || input.kind === 'cas') return { kind: 'ok', at: end, output };
  return output ? { kind: 'ok', at: end, output: null } : { kind: 'fail' };
}

export const isCommandOf = ({ request: { id } }: Operation, command: Command): boolean =>
  command.kind === 'write' && command.id.session === id.session && command.id.seq === id.seq;

/** Returns a request or a command in the same notation for all languages: `put x=A`. */
export function formatAsk(ask: ClientOperation | Command): string {
  if (ask.kind === 'write') return formatAsk(ask.write);
  if (ask.kind === 'put') return `put ${ask.key}=${ask.value}${ask.cas === undefined ? '' : ` cas=${ask.cas}`}`;
  if (ask.kind === 'no-op' && ask.members) return `voters ${ask.members.voters.join(' ')}`;
  return ask.kind === 'no-op' ? ask.kind : `${ask.kind} ${'key' in ask ? ask.key : ask.prefix}`;
}
