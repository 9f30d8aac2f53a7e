/** The texts of the pages in Japanese. They use the terms of the book's glossary. */
import type { PartialTranslation } from '@weekend/protocol/language';
import type { Words } from './en.ts';
import { beside } from './ja/beside.ts';
import { book } from './ja/book.ts';
import { cluster } from './ja/cluster.ts';
import { editor } from './ja/editor.ts';
import { finish } from './ja/finish.ts';
import { frame } from './ja/frame.ts';
import { grade } from './ja/grade.ts';
import { home } from './ja/home.ts';
import { pictures } from './ja/pictures.ts';
import { playground } from './ja/playground.ts';
import { puzzle } from './ja/puzzle.ts';
import { run } from './ja/run.ts';
import { shell } from './ja/shell.ts';

export const ja: PartialTranslation<Words> = {
  shell,
  playground,
  run,
  beside,
  grade,
  editor,
  home,
  finish,
  frame,
  cluster,
  pictures,
  book,
  puzzle,
};
