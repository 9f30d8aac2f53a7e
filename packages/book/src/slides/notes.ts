/** The speaker's notes. They are Markdown inside the comments of a slide, which Marp returns unchanged. */
import MarkdownIt from 'markdown-it';
import { joinWrappedLines } from '../join-wrapped-lines.ts';
import type { Part } from '../pages.ts';

/** Returns the notes as a comment. An arrow in them must not end the comment. */
export const formatNotes = (notes: string): string => `<!--\n${notes.replaceAll('-->', '--&gt;')}\n-->`;

/** Returns the comments of a slide as HTML. A chapter's lines are wrapped, but each line of a talk is a separate remark. */
export function renderNotes(comments: readonly string[], part: Part): string {
  const markdown = part === 'chapter' ? new MarkdownIt().use(joinWrappedLines) : new MarkdownIt({ breaks: true });
  // Slides are used without the repository, so a local address would lead nowhere.
  markdown.validateLink = (url) => /^https?:/.test(url);
  return markdown.render(comments.join('\n\n').replaceAll('--&gt;', '-->'));
}
