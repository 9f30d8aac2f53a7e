/** Chooses the messages that one moment of a film shows. */
import type { Film, FilmMessage } from '@weekend/trace-view/film';
import type { DrawnMessage } from '../frame/drawn.ts';

/** Returns the newest message in each direction of each link, if it belongs to this beat or is still delayed. */
export function listMessages({ beats }: Film, beat: number, landed: number): DrawnMessage[] {
  const earlier = beats.slice(0, beat).flatMap(({ frames }) => frames.flatMap(({ messages }) => messages));
  const frames = beats[beat]?.frames.slice(0, landed + 1) ?? [];
  const all = [...earlier, ...frames.flatMap(({ messages }) => messages)];
  const isNewest = (message: FilmMessage): boolean =>
    all.findLast(({ from, to }) => from === message.from && to === message.to) === message;
  return all.flatMap((message, id) =>
    isNewest(message) && (id >= earlier.length || message.fate === 'waits')
      ? [{ ...message, id, isMoving: frames[landed]?.messages.includes(message) === true }]
      : [],
  );
}
