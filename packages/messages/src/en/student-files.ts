/** The texts of `diff`, `reset`, `undo` and `catch-up`. */

export const studentFilesWords = {
  'diff-stub': 'the original stub',
  'diff-pass': 'your version with {earned} of {possible} points ({at})',
  'diff-same': '{file} is the same as {other}.',
  'opt-diff-patch': 'Print a patch, also in a terminal. For the reference, it shows all steps',
  'comparison-step': 'Compared with the solution after step {step}. Other designs are right too.',
  'comparison-reference': 'Compared with the full solution. Other designs are right too.',
  'comparison-same': 'Same code: {names}',
  'comparison-yours': '{name} · yours',
  'comparison-only-yours': '{name} · only in your code',
  'comparison-solution': '{name} · solution',
  'comparison-only-solution': '{name} · only in the solution',
  'comparison-your-column': 'Your code',
  'comparison-solution-column': 'Solution',
  'comparison-by-line':
    'Cannot split the file into its functions. It may have a syntax error. These are the lines that differ from the full solution:',
  'no-file': 'Cannot {attempt}: {file} does not exist.',
  'no-pass': 'Cannot diff {stage}: none of your versions has earned points yet. Pass a milestone first.',
  'no-reference':
    'Cannot {attempt}: {file} is encrypted in this kit. Decrypt it with {command} and the key from your mentor.',
  'no-side': 'Cannot diff against "{word}"{meant}. Expected: {sides}.',
  'not-done': 'Cannot {attempt}: {why}. Nothing was changed.',
  'reset-done': 'Restored the stub in {file}. Your version is saved:',
  'reset-nothing': '{file} is already the stub. Nothing was changed.',
  'undo-done': 'Undone: {did} ({at}).',
  'undo-kept': 'You changed {file} after the command that was undone. Your version is saved as {as}.',
  'undo-next': 'The next undo reverts: {did} ({at}).',
  'undo-nothing': 'There is nothing to undo.',
  'lineup-now': 'Your cluster now uses:',
  'whose-mine': 'your file',
  'whose-reference': 'the reference solution',
  'catch-up-untouched':
    'Your own files did not change, and they are graded as before. To use your files in the cluster again, or to write the stage yourself later:',
} as const;
