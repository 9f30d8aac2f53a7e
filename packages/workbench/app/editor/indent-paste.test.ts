import { javascript } from '@codemirror/lang-javascript';
import { EditorState } from '@codemirror/state';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { indentPaste } from './indent-paste.ts';

// CodeMirror stops parsing after 20 ms, which a busy computer can exceed.
beforeEach(() => void vi.useFakeTimers({ toFake: ['Date'] }));
afterEach(() => void vi.useRealTimers());

/** Inserts the text at `|`, and returns the file with `|` at the cursor. */
function insert(file: string, text: string, userEvent = 'input.paste'): string {
  const extensions = [javascript({ typescript: true }), indentPaste];
  const before = EditorState.create({
    doc: file.replace('|', ''),
    selection: { anchor: file.indexOf('|') },
    extensions,
  });
  const { state } = before.update({ ...before.replaceSelection(text), userEvent });
  const { head } = state.selection.main;
  return `${state.sliceDoc(0, head)}|${state.sliceDoc(head)}`;
}

const inHandler = (body: string): string => `const stage = {\n  handle() {\n${body}\n  },\n};\n`;
const block = '    if (a) {\n      b();\n    }|';

test.for([
  ['a sample', '    |', 'if (a) {\n  b();\n}', block],
  ['a sample on an empty line', '|', 'if (a) {\n  b();\n}', block],
  ['deeper code', '    |', '      if (a) {\n        b();\n      }', block],
  ['code without its first indentation', '    |', 'if (a) {\n      b();\n    }', block],
  ['code with its own layout', '    |', 'if (a) {\n     b();\n\n}', '    if (a) {\n         b();\n\n    }|'],
  ['a value', '    x = |;', '{\n  a: 1,\n}', '    x = {\n      a: 1,\n    }|;'],
  ['lines before a statement', '    |c();', 'a();\nb();\n', '    a();\n    b();\n|    c();'],
  ['a word', ' x = |;', 'a', ' x = a|;'],
  ['a string', '    |', 'a(`\nb`);\nc();', '    a(`\nb`);\n    c();|'],
] as const)('pastes %s', ([, place, text, expected]) => {
  expect(insert(inHandler(place), text)).toBe(inHandler(expected));
});

test('leaves a whole file and other edits alone', () => {
  expect(insert('|', ' a();\n b();')).toBe(' a();\n b();|');
  expect(insert(inHandler('|'), 'a();\nb();', 'undo')).toBe(inHandler('a();\nb();|'));
});
