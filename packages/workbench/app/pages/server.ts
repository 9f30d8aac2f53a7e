/** Sends the pages' requests to the workbench's server. */
import { computed, type ReadonlySignal, type Signal, signal } from '@preact/signals';
import type { Answer } from '../../server/http-types.ts';
import { words } from '../messages/words.ts';

/** Why this tab cannot use the workbench. The shell shows the text with this name on every page. */
export const outage: Signal<'gone' | 'openTheLink' | undefined> = signal(undefined);

export const isConnected: ReadonlySignal<boolean> = computed(() => outage.value === undefined);

/** Keeps `outage` up to date. Returns a function that stops this. */
export const watchConnection = (): (() => void) =>
  listen('/api/events', {}, (isOpen) => (outage.value = isOpen ? undefined : (outage.peek() ?? 'gone')));

/** Rejects with a message for the user. */
export async function getJson<Body>(path: string): Promise<Body> {
  const { gone, openTheLink, notRead } = words.peek().shell;
  const answer = await fetch(path).catch((cause: unknown) => Promise.reject(new Error(gone, { cause })));
  if (answer.status === 403) outage.value = 'openTheLink';
  if (answer.status === 409) throw new Error(((await answer.json()) as Answer).message);
  if (!answer.ok) throw new Error(answer.status === 403 ? openTheLink : notRead(path, answer.status));
  return answer.json();
}

/** Returns the server's response, also for a refused command. */
export const postCommand = (path: string, body?: object): Promise<Answer> => post<Answer>(path, body);

/** Returns the response, or the reason for a failure. Never throws, even if the server does not respond. */
export async function post<Body>(path: string, body: object = {}): Promise<Body | Answer> {
  try {
    const headers = { 'Content-Type': 'application/json' };
    const answer = await fetch(path, { method: 'POST', headers, body: JSON.stringify(body) });
    return await answer.json();
  } catch {
    return { ok: false, message: words.peek().shell.gone };
  }
}

export const isAnswer = (response: object): response is Answer => 'ok' in response;

/**
 * Subscribes to the server's events by name. Returns a function that unsubscribes. `onLine` is called when the connection
 * opens or is lost. Each time that it opens, the first events give the current state.
 */
export function listen<Events extends object>(
  path: string,
  ears: { [Name in keyof Events]: (event: Events[Name]) => void },
  onLine: (isOpen: boolean) => void = () => {},
): () => void {
  const source = new EventSource(path);
  const subscription = new AbortController();
  const { signal } = subscription;
  for (const [name, ear] of Object.entries(ears) as [string, (event: unknown) => void][])
    source.addEventListener(name, ({ data }: MessageEvent<string>) => ear(JSON.parse(data)), { signal });
  source.addEventListener('open', () => onLine(true), { signal });
  source.addEventListener('error', () => onLine(false), { signal });
  if (source.readyState === EventSource.OPEN) onLine(true);
  return () => {
    subscription.abort();
    source.close();
  };
}
