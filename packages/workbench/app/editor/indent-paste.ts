/** Gives pasted code the indentation of its place. The lines move together, so they keep their own layout. */
import { indentRange, syntaxTree } from '@codemirror/language';
import { type ChangeSpec, countColumn, EditorState, type Extension, type Line } from '@codemirror/state';

export const indentPaste: Extension = EditorState.transactionFilter.of((transaction) => {
  if (!transaction.isUserEvent('input.paste')) return transaction;
  const changes: ChangeSpec[] = [];
  transaction.changes.iterChangedRanges((_oldFrom, _oldTo, from, to) => {
    // A whole file stays as it is.
    if (from > 0) changes.push(indentPasted(transaction.state, from, to));
  });
  return [transaction, { changes, sequential: true }];
});

function indentPasted(state: EditorState, from: number, to: number): ChangeSpec {
  const { doc } = state;
  const first = doc.lineAt(from);
  const startsLine = doc.sliceString(first.from, from).trim() === '';
  const ideal = indentRange(state, startsLine ? first.from : first.to + 1, to).apply(doc);
  const depthOf = (line: Line): number => countColumn(indentationOf(line), state.tabSize);

  /** Moves the lines by the distance that the least indented one needs. */
  function move(lines: readonly Line[]): ChangeSpec {
    const code = lines.filter((line) => line.text.trim() !== '' && !startsInString(state, line));
    const [outermost] = code.toSorted((a, b) => depthOf(a) - depthOf(b));
    const distance = outermost ? depthOf(ideal.line(outermost.number)) - depthOf(outermost) : 0;
    if (distance === 0) return [];
    return code.map((line) => ({
      from: line.from,
      to: line.from + indentationOf(line).length,
      insert: ' '.repeat(depthOf(line) + distance),
    }));
  }

  const rest = Array.from({ length: doc.lineAt(to).number - first.number }, (_, i) => doc.line(first.number + i + 1));
  const pasted = rest.filter((line) => line.from < to);
  const pushedDown = rest.filter((line) => line.from === to);
  // A selection often begins after the indentation of its first line, so that line moves on its own.
  return [[first], pasted, pushedDown].map(move);
}

const indentationOf = ({ text }: Line): string => text.slice(0, text.length - text.trimStart().length);

const startsInString = (state: EditorState, { from }: Line): boolean =>
  syntaxTree(state).resolveInner(from).name === 'TemplateString';
