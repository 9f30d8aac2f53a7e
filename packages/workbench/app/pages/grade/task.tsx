/** The task of a stage, in the reader's language. */
import type { FunctionComponent } from 'preact';
import type { Chapter } from '../../../server/http-types.ts';
import { language, words } from '../../messages/words.ts';
import { Scroller } from '../../scroller.tsx';
import '../book/book.css';
import { useJson } from './use-json.ts';

export const Task: FunctionComponent<{ stage: string }> = ({ stage }) => {
  const task = useJson<Chapter>(`/api/task/${stage}/${language.value}`);
  return (
    <Scroller class="card pane task" label={words.value.grade.task}>
      <h2>{words.value.grade.task}</h2>
      {/* This HTML is safe: the server creates it from Markdown and escapes all HTML in it. */}
      <article class="prose" dangerouslySetInnerHTML={{ __html: task?.html ?? '' }} />
    </Scroller>
  );
};
