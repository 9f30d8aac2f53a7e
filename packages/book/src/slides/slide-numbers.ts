/** Finds the printed numbers of the slides in a chapter's full deck. */
import { type Page, readPage } from '../pages.ts';
import { createDeck, type Slide } from './from-chapter.ts';
import { placePicture } from './picture.ts';

export type NumberedSlide = Slide & { number: number };

/** Returns the slide of each section. The cover is slide 1, and a large picture moves its text to a second slide. */
export function numberSlides(page: Page): NumberedSlide[] {
  let next = 2;
  return createDeck(readPage(page)).slides.map((slide) => {
    const number = next;
    next += slide.picture && slide.text !== '' && placePicture(slide.picture, page).place === 'alone' ? 2 : 1;
    return { ...slide, number };
  });
}
