/** Draws one moment of a film. */
import type { Film } from '@weekend/trace-view/film';
import type { FunctionComponent } from 'preact';
import { ClusterPicture } from '../frame/cluster-picture.tsx';
import { layOutRing } from '../frame/geometry.ts';
import { indexesOf } from '../frame/log-table.tsx';
import { listMessages } from './list-messages.ts';

interface FilmPictureProps {
  film: Film;
  beat: number;
  /** The number of frames of the beat whose messages have arrived. The messages of the next frame are moving. */
  landed: number;
  /** The node to look at. */
  focus?: string | undefined;
  /** Whether to draw the client. Default: if it sends or receives a message in the film. */
  hasClient?: boolean;
}

export const FilmPicture: FunctionComponent<FilmPictureProps> = ({ film, beat, landed, focus, hasClient }) => {
  const frames = film.beats[beat]?.frames ?? [];
  const before = film.beats[beat - 1]?.frames.at(-1);
  const frame = frames[Math.min(landed, frames.length) - 1] ?? before ?? frames[0];
  if (!frame) return null;
  // The layout and the columns are those of the whole film, so that nothing jumps.
  const allFrames = film.beats.flatMap((each) => each.frames);
  const layout = layOutRing(
    frame.nodes.map(({ name }) => name),
    hasClient ?? allFrames.some(({ messages }) => messages.some(({ from, to }) => [from, to].includes('client'))),
  );
  const indexes = film.hidesLogs ? [] : indexesOf(allFrames.flatMap(({ nodes }) => nodes));
  // Without facts, the film is about the logs, even if they stay empty.
  const isAboutLogs = frame.nodes.every(({ role, facts }) => role !== 'member' && Object.keys(facts).length === 0);
  return (
    <ClusterPicture
      {...{ layout, focus }}
      nodes={frame.nodes}
      cut={(frames[landed] ?? frame).cut}
      messages={listMessages(film, beat, landed)}
      firing={frames.slice(0, landed + 1).map(({ timer }) => timer)}
      columns={indexes.length === 0 && isAboutLogs ? [1] : indexes}
      before={(before ?? frame).nodes}
    />
  );
};
