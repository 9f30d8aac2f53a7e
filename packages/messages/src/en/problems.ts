/** The problems that prevent grading. A sandbox loads this file, so it imports nothing. */
export const problems = {
  // The file does not load
  'load-rule': 'The file loads and exports the stage',
  load: 'Cannot grade {name}: {why}{at}',
  'load-place': ', at {place}',
  'load-hint': 'Fix this first. No milestone can be tested before.',
  'load-throws': 'it throws while it loads: {error}',
  'exports-nothing': 'it exports nothing. Expected: "export const {stage}" with {expected}',
  'exports-others': 'it exports {found}, but not "{stage}". Expected: "export const {stage}" with {expected}',
  'export-null': 'its "{stage}" is null. Expected: an object with {expected}',
  'export-type': 'its "{stage}" is a {type}. Expected: an object with {expected}',
  'export-incomplete': 'its "{stage}" has no function {missing}. Expected: {expected}',
  'export-misspelled': '{name} (perhaps "{meant}"?)',
  import: '{file} imports "{specifier}", {why}. A stage can import {allowed} and files of its own folder',
  'import-builtin': 'which is a module of Node.js',
  'import-package': 'which a stage cannot use',
  'import-missing': 'which does not exist',
  'import-extension': 'which does not exist (write the whole name, "{name}")',
  'import-format': 'which is not a TypeScript or JavaScript module',
  'import-cycle':
    '{file} imports "{specifier}" in a cycle, which this site cannot load. Move the shared code to a third file, or use `import type`',
  'import-outside': 'which is not in the folder of the stage',

  // The code uses an API of Node.js
  api: 'a stage cannot use {used} ({advice})',
  'api-exit': 'it would end the process',
  'api-timer': 'use world.setTimer, or world.wait in stage 01',
  'api-clock': 'use world.now',
  'api-random': 'for random values, use an argument, world.choose, or the range of world.setTimer',
  'api-network': 'use world.send',
  'api-proxy': 'a state contains only plain data',
  'api-microtask': 'a handler has finished when it returns',
  'api-other': 'it can use only its state and its world',

  // The compiler
  'compile-rule': 'A stage compiles',
  compile: '{name} does not compile: {first}{more}',
  'compile-more': ' (and {count} more)',
  'compile-hint':
    'Fix the first error first. It may have caused the others. Missing type declarations cost nothing and are not listed.',
  'compile-async': 'A handler must not be async.',
  'compile-enum': "Node.js cannot run an enum. Use strings instead: `type {name} = 'a' | 'b'`.",
  'compile-parameter-property':
    'Node.js cannot run a parameter property. Declare the field in the class, and write `this.x = x` in the constructor.',
  'compile-assertion': 'Node.js cannot run `<Type>value`. Write `value as Type`.',
  'compile-namespace':
    'Node.js cannot run `namespace`, `import =` or `export =`. Use plain functions with `import` and `export`.',
  'compile-import-type': "'{name}' is a type. Write `type {name}` in the import.",
  'compile-role': "Check the role first, for example with `if (state.role.kind !== 'leader') return;`.",
  'compile-field': 'Check the spelling. To add your own field, declare it as docs/DEBUGGING.md shows.',
  'compile-null': 'Check the value with `if` first, or give a default with `??`.',
  'compile-global': "Cannot find name '{name}': {why}.",
  'compile-unknown': 'Could not check that it compiles: {why}.',
  'compiler-missing': 'TypeScript has no compiler for {system}',
  'compiler-failed': 'the TypeScript compiler did not run: {output}',

  // Grading ends early
  'while-loading': 'while it loaded',
  'in-milestone': 'in the milestone {id}',
  'endless-rule': 'A handler returns',
  endless: '{name} did not return within {seconds} seconds {where}{at}',
  'endless-place': '. It was running {place}',
  'endless-hint':
    'Look for a loop whose condition never changes. Nothing from outside changes until the handler returns.',
  'slow-rule': 'A stage finishes',
  slow: '{name} was stopped after {seconds} seconds of computing time {where}. It is not an endless loop, because {calls} calls returned',
  'slow-hint':
    'If other programs keep this computer busy, close them and grade again. Otherwise, look for work that grows with each call.',
  'memory-rule': 'A stage needs little memory',
  memory: '{name} ran out of memory {where}. The limit is {limit} MB, and a correct solution needs only a few',
  'memory-hint': 'Look for a loop that adds to a list and does not end.',
  'unsettled-rule': 'Every promise settles',
  unsettled: '{name} did not finish {where}, because it awaits a promise that never settles',
  'unsettled-hint': 'Look for a promise that is never resolved.',
  'exit-rule': 'A stage does not end its process',
  exit: '{name} ended its process {where} ({reason})',
  'exit-code': 'exit code {code}',
  'exit-signal': 'signal {signal}',
  'exit-hint': 'A handler cannot stop its node. Return instead.',
  'sandbox-rule': 'A stage does not leave its sandbox',
  sandbox: '{name} gets no points, because it sent the grader a message that no stage can send ({why})',
  'sandbox-hint': 'Write only the functions of the stage.',
  'grader-rule': 'A stage can be graded',
  'grader-failed': '{name} was not graded completely, because of a mistake in the grader',
  'grader-cancelled': '{name} was not graded completely, because grading was cancelled',

  // A milestone has no result
  'not-written': 'not written yet: {what}',
  'not-reached': 'Not tested, because grading ended at the milestone {id}',
  'not-tested': 'Not tested, because of a mistake in the test: {error}',
} as const;
