/** Draws one moment of a film. */
import type { Film } from '@weekend/trace-view/film';
import type { FunctionComponent } from 'preact';
import { Ledger } from '../frame/log-table.tsx';
import { Stage } from '../frame/ring.tsx';
import '../frame/frame.css';

interface FilmPictureProps {
  film: Film;
  beat: number;
  /** The number of frames of the beat whose messages have arrived. The messages of the next frame are moving. */
  landed: number;
  /** The node to look at. */
  focus: string | undefined;
}

export const FilmPicture: FunctionComponent<FilmPictureProps> = ({ film, beat, landed, focus }) => {
  const frames = film.beats[beat]?.frames ?? [];
  const previous = film.beats[beat - 1]?.frames.at(-1);
  const frame = frames[Math.min(landed, frames.length) - 1] ?? previous ?? frames[0];
  if (!frame) return null;
  return (
    <div class="cluster-picture">
      <Stage film={film} at={beat} landed={landed} frame={frame} focus={focus} />
      <Ledger film={film} frame={frame} focus={focus} previous={previous ?? frame} />
    </div>
  );
};
