/** A CodeMirror editor for one file. It passes each change to the workspace, and shows the changes that others make there. */

import { acceptCompletion } from '@codemirror/autocomplete';
import { indentWithTab } from '@codemirror/commands';
import { javascript } from '@codemirror/lang-javascript';
import { syntaxHighlighting } from '@codemirror/language';
import { Compartment, EditorSelection, EditorState, StateEffect, StateField, Transaction } from '@codemirror/state';
import {
  Decoration,
  type DecorationSet,
  drawSelection,
  EditorView,
  keymap,
  scrollPastEnd,
  type ViewUpdate,
} from '@codemirror/view';
import { classHighlighter } from '@lezer/highlight';
import { computed, effect } from '@preact/signals';
import { basicSetup } from 'codemirror';
import { findChange } from '../../server/editor/versions.ts';
import { isInFile, type Marks, markedLines } from '../pages/grade/marks.ts';
import type { EditorStage } from './data.ts';
import { findFunction } from './find-function.ts';
import { indentPaste } from './indent-paste.ts';
import { lineValues, setValues } from './line-values.ts';
import { enterAfterWholeWord, typeScriptSupport } from './typescript-support.ts';
import { workspace } from './workspace.tsx';

export interface Editor {
  mark(marks: Marks): void;
  /** Scrolls to a function, unless the student is typing. */
  showFunction(name: string): void;
  moveCursor(line: number, column: number): void;
  destroy(): void;
}

/** The state of each closed editor, by its file. It contains the cursor and the undo history. */
const closedStates = new Map<string, EditorState>();

const readOnly = new Compartment();

export function createEditor(parent: HTMLElement, stage: EditorStage, file: string): Editor {
  const state = closedStates.get(file) ?? createState(stage, file);
  const view = new EditorView({ parent, state, scrollTo: EditorView.scrollIntoView(state.selection.main) });
  let marks: Marks = { kind: 'ran', lines: [] };
  const unsubscribe = computed(() => workspace.filesOf(stage)[file]).subscribe((text) => {
    const shown = view.state.doc.toString();
    if (text === undefined || text === shown) return;
    view.dispatch({ changes: findChange(shown, text), annotations: Transaction.remote.of(true) });
    // The grade of another program's save can arrive before its text.
    drawMarks(view, file, marks);
  });
  const stopLocking = effect(() => {
    view.dispatch({ effects: readOnly.reconfigure(EditorState.readOnly.of(workspace.isReadOnly())) });
  });
  const isTyping = (): boolean => view.hasFocus && !workspace.isSaved(stage);
  // A picture or a notice that appears must not cover the cursor.
  const resizes = new ResizeObserver(() => isTyping() && view.dispatch({ scrollIntoView: true }));
  resizes.observe(parent);
  return {
    mark(next) {
      marks = next;
      const starts = drawMarks(view, file, marks);
      if (starts.length === 0 || isTyping()) return;
      const first =
        next.kind === 'ran' && next.calls && next.lines.find((each) => each.runs?.length && isInFile(file, each));
      if (first) {
        const { from } = view.state.doc.line(first.line);
        return view.dispatch({ effects: EditorView.scrollIntoView(from, { y: 'start', yMargin: 40 }) });
      }
      const cursorLine = view.state.doc.lineAt(view.state.selection.main.head).from;
      const range = EditorSelection.range(Math.max(...starts), Math.min(...starts));
      // A wrong helper and its correct call can both be marked. The edited line stays, and moves only if it is hidden.
      if (starts.includes(cursorLine)) view.dispatch({ scrollIntoView: true });
      else view.dispatch({ effects: EditorView.scrollIntoView(range, { yMargin: 100 }) });
    },
    showFunction(name) {
      const anchor = findFunction(view.state.doc.toString(), name);
      if (anchor === undefined || view.hasFocus) return;
      // The margin leaves room for the function's comment.
      view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: 'start', yMargin: 90 }) });
    },
    moveCursor(line, column) {
      const { from, to } = view.state.doc.line(Math.min(Math.max(line, 1), view.state.doc.lines));
      const anchor = Math.min(from + Math.max(column - 1, 0), to);
      view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: 'center' }) });
      view.focus();
    },
    destroy() {
      closedStates.set(file, view.state);
      unsubscribe();
      stopLocking();
      resizes.disconnect();
      view.destroy();
    },
  };
}

function createState(stage: EditorStage, file: string): EditorState {
  const save = ({ transactions, state }: ViewUpdate): void => {
    if (transactions.some((each) => each.docChanged && !each.annotation(Transaction.remote)))
      workspace.edit(file, state.doc.toString());
  };
  return EditorState.create({
    doc: workspace.filesOf(stage)[file] ?? '',
    extensions: [
      enterAfterWholeWord,
      basicSetup,
      matchMedia('(prefers-reduced-motion: reduce)').matches ? drawSelection({ cursorBlinkRate: 0 }) : [],
      readOnly.of([]),
      // Without this, the text at the end of a file moves when the editor gets more room.
      scrollPastEnd(),
      // After Escape, CodeMirror leaves Tab to the browser.
      keymap.of([{ key: 'Tab', run: acceptCompletion }, indentWithTab]),
      javascript({ typescript: true }),
      indentPaste,
      syntaxHighlighting(classHighlighter),
      typeScriptSupport(stage, file),
      marksField,
      lineValues,
      matchMedia('(max-width: 700px)').matches ? EditorView.lineWrapping : [],
      EditorView.contentAttributes.of({ 'aria-label': file, 'aria-describedby': 'editor-keys', tabindex: '0' }),
      EditorView.updateListener.of(save),
    ],
  });
}

/** Returns the positions at which the marked lines start. */
function drawMarks(view: EditorView, file: string, marks: Marks): number[] {
  const { doc } = view.state;
  const lines = new Set(markedLines(marks, file, doc.toString()));
  const starts = [...lines].map((line) => doc.line(line).from);
  const own = marks.kind === 'ran' ? marks.lines.filter((each) => isInFile(file, each) && lines.has(each.line)) : [];
  const decorations = [...lines].map((line) => {
    const isOther = own.some((each) => each.line === line && each.isFromOtherCall);
    return Decoration.line({ class: isOther ? 'ran other-call' : marks.kind }).range(doc.line(line).from);
  });
  const cursorTop = (): number | undefined => view.coordsAtPos(view.state.selection.main.head)?.top;
  const before = view.hasFocus ? cursorTop() : undefined;
  view.dispatch({ effects: [setMarks.of(Decoration.set(decorations, true)), setValues.of(own)] });
  // Values take rows of their own, but must not move the line in which the student types.
  if (before !== undefined) view.scrollDOM.scrollTop += (cursorTop() ?? before) - before;
  return starts;
}

const setMarks = StateEffect.define<DecorationSet>();

const marksField = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (marks, { effects, changes }) => effects.find((effect) => effect.is(setMarks))?.value ?? marks.map(changes),
  provide: (field) => EditorView.decorations.from(field),
});
