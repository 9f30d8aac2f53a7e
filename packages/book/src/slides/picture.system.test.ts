import { expect, test } from 'vitest';
import { pages, readPage } from '../pages.ts';
import { createDeck } from './from-chapter.ts';
import { placePicture, textSize } from './picture.ts';

test.each(pages().filter(({ part }) => part === 'chapter'))(
  'no text of a picture on the slides of $source is smaller than 16 of 1280 pixels',
  { tags: ['house-rules'] },
  (page) => {
    const tooSmall = createDeck(readPage(page)).slides.filter(({ picture }) => {
      const placed = picture && placePicture(picture, page);
      return placed && textSize(placed.svg, placed.place) < 16;
    });
    expect(tooSmall.map(({ title }) => title)).toEqual([]);
  },
);
