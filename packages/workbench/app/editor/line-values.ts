/** Shows the values of the failing call at the end of their lines. A line shows them only while it has the text that was graded. */
import { type Extension, StateEffect, type StateEffectType, StateField } from '@codemirror/state';
import { Decoration, EditorView } from '@codemirror/view';
import type { MarkedLine } from '../pages/grade/marks.ts';

export const setValues: StateEffectType<readonly MarkedLine[]> = StateEffect.define();

const valuesField = StateField.define<readonly MarkedLine[]>({
  create: () => [],
  update: (lines, { effects }) => effects.find((effect) => effect.is(setValues))?.value ?? lines,
});

export const lineValues: Extension = [
  valuesField,
  EditorView.decorations.compute(['doc', valuesField], (state) => {
    const decorations = state.field(valuesField).flatMap(({ line, text, values }) => {
      const shown = line <= state.doc.lines ? state.doc.line(line) : undefined;
      if (!values || !shown || shown.text.trimEnd() !== text?.trimEnd()) return [];
      return Decoration.line({ attributes: { 'data-values': values } }).range(shown.from);
    });
    return Decoration.set(decorations, true);
  }),
];
