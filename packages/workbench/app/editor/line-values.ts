/** Shows the values of a call below their lines. A line shows them only while it has the text that was graded. */
import { type Extension, StateEffect, type StateEffectType, StateField } from '@codemirror/state';
import { Decoration, EditorView, WidgetType } from '@codemirror/view';
import type { Fold } from '../../server/http-types.ts';
import { words } from '../messages/words.ts';
import type { MarkedLine } from '../pages/grade/marks.ts';

export const setValues: StateEffectType<readonly MarkedLine[]> = StateEffect.define();

const valuesField = StateField.define<readonly MarkedLine[]>({
  create: () => [],
  update(lines, { effects, docChanged, changes, startState, newDoc }) {
    const move = (line: number): number => newDoc.lineAt(changes.mapPos(startState.doc.line(line).from, 1)).number;
    const moved = docChanged ? lines.map((each) => ({ ...each, line: move(each.line) })) : lines;
    return effects.find((effect) => effect.is(setValues))?.value ?? moved;
  },
});

export const lineValues: Extension = [
  valuesField,
  EditorView.decorations.compute(['doc', valuesField], (state) => {
    const decorations = state.field(valuesField).flatMap((marked) => {
      const shown = state.doc.line(marked.line);
      if (!marked.runs?.length || shown.text.trimEnd() !== marked.text?.trimEnd()) return [];
      const widget = new ValuesWidget(marked.runs, marked.folds ?? [], shown.text);
      return Decoration.widget({ widget, block: true, side: 1 }).range(shown.to);
    });
    return Decoration.set(decorations, true);
  }),
];

/** The folds that the student has opened, by their position and the text of their line. The editor creates a widget again when it comes into view. */
const openFolds = new Set<string>();

class ValuesWidget extends WidgetType {
  readonly runs: readonly string[];
  readonly folds: readonly Fold[];
  readonly code: string;

  constructor(runs: readonly string[], folds: readonly Fold[], code: string) {
    super();
    this.runs = runs;
    this.folds = folds;
    this.code = code;
  }

  override eq({ runs }: ValuesWidget): boolean {
    return runs === this.runs;
  }

  toDOM(view: EditorView): HTMLElement {
    const rows: HTMLElement[] = this.runs.map((run) => element('p', `↳ ${run}`));
    for (const { start, end, passes } of this.folds.toReversed()) {
      const summary = element('summary', words.peek().editor.calls.more(passes));
      const more = element('details', summary, ...rows.slice(start, end));
      const key = `${start} ${this.code}`;
      more.open = openFolds.has(key);
      more.ontoggle = () => {
        openFolds[more.open ? 'add' : 'delete'](key);
        view.requestMeasure();
      };
      rows.splice(start, end - start, more);
    }
    const box = element('div', ...rows);
    box.className = 'line-values';
    box.style.setProperty('--indent', `${this.code.search(/\S/)}ch`);
    return box;
  }
}

function element<Tag extends 'p' | 'div' | 'details' | 'summary'>(
  tag: Tag,
  ...children: (Node | string)[]
): HTMLElementTagNameMap[Tag] {
  const created = document.createElement(tag);
  created.append(...children);
  return created;
}
