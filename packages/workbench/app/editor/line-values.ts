/** Shows the values of a call below their lines. A line shows them only while it has the text that was graded. */
import { type Extension, StateEffect, type StateEffectType, StateField } from '@codemirror/state';
import { Decoration, EditorView, WidgetType } from '@codemirror/view';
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
      const widget = new ValuesWidget(marked.runs, shown.text);
      return Decoration.widget({ widget, block: true, side: 1 }).range(shown.to);
    });
    return Decoration.set(decorations, true);
  }),
];

/** The middle passes of a loop are folded, so that the code stays readable. The last pass and the final check stay visible. */
const openRunsAtEachEnd = 2;

/** The texts of the lines whose passes the student has unfolded. The editor creates a widget again when it comes into view. */
const unfoldedLines = new Set<string>();

class ValuesWidget extends WidgetType {
  readonly runs: readonly string[];
  readonly code: string;

  constructor(runs: readonly string[], code: string) {
    super();
    this.runs = runs;
    this.code = code;
  }

  override eq({ runs }: ValuesWidget): boolean {
    return runs === this.runs;
  }

  toDOM(view: EditorView): HTMLElement {
    const rows: HTMLElement[] = this.runs.map((run) => element('p', `↳ ${run}`));
    const folded = rows.slice(openRunsAtEachEnd, -openRunsAtEachEnd);
    const more = element('details', element('summary', words.peek().editor.calls.more(folded.length)), ...folded);
    more.open = unfoldedLines.has(this.code);
    more.ontoggle = () => {
      unfoldedLines[more.open ? 'add' : 'delete'](this.code);
      view.requestMeasure();
    };
    const box = element('div', ...(folded.length > 1 ? rows.toSpliced(openRunsAtEachEnd, folded.length, more) : rows));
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
