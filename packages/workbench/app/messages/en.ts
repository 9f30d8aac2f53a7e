/** The texts of the pages in English. They define what every other language must contain. */
import type { PartialTranslation } from '@weekend/protocol/language';
import { beside } from './en/beside.ts';
import { book } from './en/book.ts';
import { cluster } from './en/cluster.ts';
import { editor } from './en/editor.ts';
import { finish } from './en/finish.ts';
import { frame } from './en/frame.ts';
import { grade } from './en/grade.ts';
import { home } from './en/home.ts';
import { pictures } from './en/pictures.ts';
import { playground } from './en/playground.ts';
import { puzzle } from './en/puzzle.ts';
import { run } from './en/run.ts';
import { shell } from './en/shell.ts';

export const en = {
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

/** The type of the texts in every language. */
export type Words = typeof en;

export type TranslatedWords<Part extends keyof Words> = PartialTranslation<Words[Part]>;
