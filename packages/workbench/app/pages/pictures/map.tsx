/** Draws the book's map of cloud regions, with the positions that the code of stage 10 has calculated. */
import { withoutStyle } from '@weekend/book/chart';
import { drawCloudMap, type Position } from '@weekend/book/cloud-map';
import type { FunctionComponent } from 'preact';
import { language, words } from '../../messages/words.ts';
import { Scroller } from '../../scroller.tsx';

export const RegionMap: FunctionComponent<{ positions: readonly Position[] }> = ({ positions }) => (
  <Scroller
    class="drawing"
    label={words.value.pictures.map}
    drawing={withoutStyle(drawCloudMap(positions, language.value))}
  />
);
