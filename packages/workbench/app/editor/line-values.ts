/** Shows the values of a call below their lines. A line shows them only while it has the text that was graded. */
import { type Extension, StateEffect, type StateEffectType, StateField } from '@codemirror/state';
import { Decoration, EditorView, WidgetType } from '@codemirror/view';
import { words } from '../messages/words.ts';
import type { MarkedLine } from '../pages/grade/marks.ts';

export const setValues: StateEffectType<readonly MarkedLine[]> = StateEffect.define();

const valuesField = StateField.define<readonly MarkedLine[]>({
  create: () => [],
  update: (lines, { effects }) => effects.find((effect) => effect.is(setValues))?.value ?? lines,
});

export const lineValues: Extension = [
  valuesField,
  EditorView.decorations.compute(['doc', valuesField], (state) => {
    const decorations = state.field(valuesField).flatMap((marked) => {
      const shown = marked.line <= state.doc.lines ? state.doc.line(marked.line) : undefined;
      if (!marked.runs?.length || !shown || shown.text.trimEnd() !== marked.text?.trimEnd()) return [];
      const widget = new ValuesWidget(marked.runs, shown.text.search(/\S/));
      return Decoration.widget({ widget, block: true, side: 1 }).range(shown.to);
    });
    return Decoration.set(decorations, true);
  }),
];

/** Further passes of a loop are folded, so that the code stays readable. */
const maxOpenRuns = 3;

class ValuesWidget extends WidgetType {
  readonly runs: readonly string[];
  readonly indent: number;

  constructor(runs: readonly string[], indent: number) {
    super();
    this.runs = runs;
    this.indent = indent;
  }

  override eq({ runs }: ValuesWidget): boolean {
    return runs === this.runs;
  }

  toDOM(view: EditorView): HTMLElement {
    const rows = this.runs.map((run) => element('p', `↳ ${run}`));
    const folded = rows.length > maxOpenRuns + 1 ? rows.splice(maxOpenRuns) : [];
    const more = element('details', element('summary', words.peek().editor.calls.more(folded.length)), ...folded);
    more.ontoggle = () => view.requestMeasure();
    const box = element('div', ...rows, folded.length > 0 ? more : '');
    box.className = 'line-values';
    box.style.setProperty('--indent', `${this.indent}ch`);
    return box;
  }
}

function element(tag: string, ...children: (Node | string)[]): HTMLElement {
  const created = document.createElement(tag);
  created.append(...children);
  return created;
}
