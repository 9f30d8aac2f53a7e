import { builtInStages } from '@weekend/workshop/stages';
import { expect, test } from 'vitest';
import { languages } from '../languages.ts';
import { pages, readPage } from '../pages.ts';
import { createDeck } from './from-chapter.ts';
import { mainSlides, mainSteps } from './main-path.ts';

test.for(languages)(
  'the decks in %s have the slide of each step on the main path, and leave out others',
  (language) => {
    const shown = pages()
      .filter((page) => page.language === language && page.part === 'chapter')
      .flatMap((page) =>
        mainSlides(page, createDeck(readPage(page)).slides).map(({ anchor }) => `../../docs/${page.source}#${anchor}`),
      );
    const linked = builtInStages.flatMap((stage) => mainSteps(stage, language).flatMap(({ book }) => book?.href ?? []));
    expect(linked.filter((href) => href.includes('#') && !shown.includes(href))).toEqual([]);
    expect(shown.filter((href) => href.includes('01-concurrency'))).toHaveLength(2);
    expect(shown.join()).toMatch(/#four-stores-compared|#4-つのストアを比べる/);
  },
);
