/** A CodeMirror editor for one file. It saves each change, and shows the changes of other tabs and of uploads. */
import { javascript } from '@codemirror/lang-javascript';
import { syntaxHighlighting } from '@codemirror/language';
import { StateEffect, StateField, Transaction } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, keymap, type ViewUpdate } from '@codemirror/view';
import { classHighlighter } from '@lezer/highlight';
import { basicSetup } from 'codemirror';
import { gradeNow } from '../../app/pages/grade/grades.ts';
import type { SiteStage } from '../data.ts';
import { filesOf } from '../work/files.ts';
import { store, stored } from '../work/storage.ts';
import { typeScriptSupport } from './typescript-support.ts';

export interface Editor {
  markLines(lines: readonly number[]): void;
  destroy(): void;
}

export function createEditor(parent: HTMLElement, stage: SiteStage, file: string): Editor {
  const grade = (): boolean => {
    void gradeNow(stage.name);
    return true;
  };
  const save = ({ transactions, state }: ViewUpdate): void => {
    if (transactions.some((each) => each.docChanged && !each.annotation(Transaction.remote)))
      store({ [file]: state.doc.toString() });
  };
  const view = new EditorView({
    parent,
    doc: filesOf(stage)[file],
    extensions: [
      basicSetup,
      keymap.of([{ key: 'Mod-s', run: grade }]),
      javascript({ typescript: true }),
      syntaxHighlighting(classHighlighter),
      typeScriptSupport(stage, file),
      markedLines,
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({ 'aria-label': file }),
      EditorView.updateListener.of(save),
    ],
  });
  const unsubscribe = stored.subscribe(() => {
    const [insert, { doc }] = [filesOf(stage)[file], view.state];
    if (insert !== undefined && insert !== doc.toString())
      view.dispatch({ changes: { from: 0, to: doc.length, insert }, annotations: Transaction.remote.of(true) });
  });
  return {
    markLines(lines) {
      const { doc } = view.state;
      const starts = [...new Set(lines)].filter((line) => line <= doc.lines).map((line) => doc.line(line).from);
      const marks = starts.map((start) => Decoration.line({ class: 'ran' }).range(start));
      view.dispatch({ effects: setMarks.of(Decoration.set(marks, true)) });
      if (starts.length > 0)
        view.dispatch({ effects: EditorView.scrollIntoView(Math.min(...starts), { y: 'center' }) });
    },
    destroy() {
      unsubscribe();
      view.destroy();
    },
  };
}

const setMarks = StateEffect.define<DecorationSet>();

const markedLines = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (marks, { effects, changes }) => effects.find((effect) => effect.is(setMarks))?.value ?? marks.map(changes),
  provide: (field) => EditorView.decorations.from(field),
});
