/**
 * The table of habits from Python, Java, C and Go, for a file that parses. The first rule that fits a piece of code explains it.
 * A rule stays silent if correct code could look the same. `pattern.ts` describes the patterns.
 */
import * as is from './conditions.ts';
import * as expressions from './expression-finders.ts';
import { foreignFunctions, foreignMethods, rejectedCalls } from './foreign-names.ts';
import type { Rule } from './rule.ts';
import * as statements from './statement-finders.ts';

export const rules: readonly Rule[] = [
  // Lists and records
  {
    id: 'habit-sorted-list',
    when: is.accessByKey,
    rewrite: {
      '$list[$a] = $b': 'sorted.put($list, { key: $a, … })',
      '$list.put|set($a, $b)': 'sorted.put($list, { key: $a, … })',
      'delete $list[$a]': 'sorted.remove($list, $a)',
      '$list.remove|pop|delete($a)': 'sorted.remove($list, $a)',
      '$a in $list': 'sorted.find($list, $a)',
      '$list.get|has|contains|containsKey|includes($a)': 'sorted.find($list, $a)',
      '$list[$a]': 'sorted.find($list, $a)',
    },
  },
  {
    id: 'habit-keys',
    when: is.keyAsNumber,
    rewrite: { 'for (const $a in|of $record) $body': 'for (const $a of Object.values($record))' },
  },
  {
    id: 'habit-for-in',
    when: is.loopOverItems,
    rewrite: {
      'for (const $a in $list) $body': 'for (const $a of $list)',
      'for ($a in $list) $body': 'for (const $a of $list)',
      'for (const $a in $list.entries()) $body': 'for (const $a of $list.entries())',
    },
  },
  {
    id: 'habit-text-index',
    when: is.indexInSum,
    rewrite: { 'for (const $a in $list) $body': 'for (const $a of $list.keys())' },
  },
  {
    id: 'habit-record',
    rewrite: {
      'for (const [$a, $b] of $record) $body': 'for (const [$a, $b] of Object.entries($record))',
      'for (const [$a, $b] in $record) $body': 'for (const [$a, $b] of Object.entries($record))',
      'for (const $a of $record) $body': 'for (const $a of Object.keys($record))',
      '$record.size()': 'Object.keys($record).length',
      '$record.size': 'Object.keys($record).length',
      '$record.length': 'Object.keys($record).length',
      '$record.filter': 'Object.values($record).filter',
    },
  },
  {
    id: 'habit-in',
    when: is.searchForItem,
    rewrite: {
      '!$a in $list': '!$list.includes($a)',
      '$a in $list': '$list.includes($a)',
    },
  },
  {
    id: 'habit-list-condition',
    when: is.testForEmpty,
    rewrite: { '!$list': '$list.length === 0', $list: '$list.length > 0' },
  },
  { id: 'habit-negative-index', when: is.countedFromEnd, rewrite: { '$a[-$b]': '$a[$a.length - $b]' } },
  { id: 'habit-unused-copy', find: statements.findUnusedCopy },
  { id: 'habit-push-result', rewrite: { '$a = $a.push(...$b)': '$a.push($b)' } },
  { id: 'habit-push-list', when: is.rejected, rewrite: { '$a.push($list)': '$a.push(...$list)' } },
  {
    id: 'habit-list-sum',
    rewrite: { '$list + $list2': '[...$list, ...$list2]', '$list += $list2': '$list = [...$list, ...$list2]' },
  },
  { id: 'habit-delete', rewrite: { 'delete $list[$a]': '$list.splice($a, 1)' } },
  {
    id: 'habit-sort',
    when: is.listOfIndexes,
    rewrite: { '$a.sort()': '$a.sort((a, b) => a - b)', '$a.toSorted()': '$a.toSorted((a, b) => a - b)' },
  },
  {
    id: 'habit-comparator',
    rewrite: {
      '$c.sort(($a, $b) => $x < $y)': '$c.sort(($a, $b) => $x - $y)',
      '$c.sort(($a, $b) => $x > $y)': '$c.sort(($a, $b) => $y - $x)',
    },
  },
  { id: 'habit-literal-key', find: expressions.findLiteralKey },

  // Comparisons and numbers
  { id: 'compile-assignment', when: is.assignmentAsTest, rewrite: { '$a = $b': '$a === $b' } },
  { id: 'habit-unused-comparison', rewrite: { '$a == $b;': '$a = $b;', '$a === $b;': '$a = $b;' } },
  { id: 'habit-tuples', find: expressions.findOrderedTuples },
  { id: 'habit-identity', find: expressions.findComparedObjects },
  { id: 'habit-chain', find: expressions.findChainedComparison },
  {
    id: 'habit-negation',
    when: is.negatedOperand,
    rewrite: {
      '!$a === $b': '$a !== $b',
      '!$a == $b': '$a !== $b',
      '!$a in $b': '!($a in $b)',
      '!$a < $b': '$a >= $b',
      '!$a <= $b': '$a > $b',
      '!$a > $b': '$a <= $b',
      '!$a >= $b': '$a < $b',
    },
  },
  {
    id: 'habit-or-text',
    when: is.textAsTest,
    rewrite: { '$a === $b || $c': '$a === $b || $a === $c', '$a == $b || $c': '$a === $b || $a === $c' },
  },
  { id: 'habit-absent', find: expressions.findWrongAbsentValue },
  {
    id: 'habit-position',
    when: is.onlyTest,
    rewrite: { '!$position': '$position === -1', $position: '$position !== -1' },
  },
  { id: 'habit-division', find: expressions.findUnroundedDivision },

  // Functions and promises
  { id: 'habit-no-result', find: statements.findCallbackWithoutResult },
  {
    id: 'habit-early-call',
    when: is.callForFunction,
    rewrite: { '$a.run(await $b)': '$a.run(() => $b)', '$a.run($b)': '$a.run(() => $b)' },
  },
  { id: 'habit-no-call', when: is.taskList, rewrite: { 'Promise.all($a)': 'Promise.all($a.map((task) => task()))' } },
  { id: 'habit-no-call', when: is.task, rewrite: { 'await $a': 'await $a()' } },
  { id: 'habit-no-await', when: is.inAsyncFunction, rewrite: { '$promise;': 'await $promise;' } },
  { id: 'habit-foreign', when: is.severalArguments, rewrite: { 'Promise.all(...$a)': 'Promise.all([$a])' } },
  { id: 'habit-await-list', rewrite: { 'await $list': 'await Promise.all($list)' } },
  { id: 'habit-no-call', rewrite: { '$list.shift;': '$list.shift();', '$list.pop;': '$list.pop();' } },
  { id: 'habit-for-each-exit', find: statements.findReturnInForEach },
  { id: 'habit-for-each', find: statements.findAsyncForEach },

  // Statements
  { id: 'habit-braces', find: statements.findMissingBraces },
  { id: 'habit-empty-body', rewrite: { 'if ($a);': 'if ($a)', 'for (const $a of $b);': 'for (const $a of $b)' } },
  { id: 'habit-return-line', find: statements.findValueBelowReturn },
  { id: 'habit-fall-through', find: statements.findMissingBreak },
  { id: 'habit-foreign', find: expressions.findKeywordArguments },
  { id: 'habit-comma', find: expressions.findCommaTuple },
  { id: 'habit-foreign', find: statements.findLabelAsDeclaration },
  { id: 'habit-scope', find: statements.findUseOutsideBlock },
  {
    id: 'habit-undeclared',
    when: is.undeclared,
    rewrite: {
      '$a = $b;': 'let $a = $b;',
      'for ($a of $b) $body': 'for (const $a of $b)',
      'for ($a = $b; $c; $d) $body': 'for (let $a = $b; $c; $d)',
    },
  },

  // Names
  { id: 'habit-foreign', when: is.stateField, rewrite: { 'self|this.$a': 'state.$a' } },
  { id: 'habit-foreign', rewrite: { ...foreignFunctions, ...foreignMethods } },
  { id: 'habit-foreign', when: is.rejectedName, rewrite: rejectedCalls },
];
