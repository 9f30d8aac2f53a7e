/** Shows a chapter of the book in place of the step, so that the student's file stays in view. */
import type { FunctionComponent } from 'preact';
import { useEffect } from 'preact/hooks';
import { language, words } from '../../messages/words.ts';
import { linkTo, route } from '../../router.ts';
import { ChapterText } from '../book/page.tsx';
import { openBook, trouble } from '../book/state.ts';
import { Alert } from '../parts/alert.tsx';

const stepAddress = (): string => [linkTo('grade'), ...route.value.rest.map(encodeURIComponent)].join('/');

/** Changes the links to the book, so that they open in this column. */
export const linkBookHere = (html: string): string => html.replaceAll('href="#/book/', `href="${stepAddress()}?book=`);

export const BookColumn: FunctionComponent = () => {
  useEffect(() => void openBook(language.value), [language.value]);
  return (
    <>
      <a class="back" href={stepAddress()}>
        ← {words.value.grade.backToStep}
      </a>
      {trouble.value && <Alert text={trouble.value} />}
      <ChapterText changeLinks={linkBookHere} />
    </>
  );
};
