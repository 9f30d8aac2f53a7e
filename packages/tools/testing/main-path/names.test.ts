/** Tests that a task explains each name of the framework that its solution needs, and that its steps are complete. */
import { globSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { slug } from '@weekend/book/slug';
import { root } from '@weekend/system/paths';
import { withoutComments } from '@weekend/workshop/code/tokens';
import { isGoingFurther } from '@weekend/workshop/main-path';
import { builtInStages, guidedStages, mainPathStages, type Stage, stages } from '@weekend/workshop/stages';
import { type Step, withoutTerminal } from '@weekend/workshop/steps';
import { readTask, taskFile } from '@weekend/workshop/task';
import { workspacePaths } from '@weekend/workshop/workspace/workspace-paths';
import { type Node, parseSync, visitorKeys } from 'oxc-parser';
import { describe, expect, test } from 'vitest';
import { solveAllSteps, solveMainPath } from './solve.ts';

/** Names that a reference uses for work that the step does not ask for, by stage or by function. */
const referenceOnly: Readonly<Record<string, readonly string[]>> = {
  // It shares its search with the next step.
  strongestModel: ['fail', 'info', 'cas', 'to'],
  'log-replication': ['heartbeat'],
  'kv-store': [
    // The lease
    ...['default', 'leaseUntil', 'roundBegan'],
    // Removing old sessions and tombstones
    ...['expired', 'graveless'],
    // The samples do the same without these.
    ...['findPosition', 'putAll', 'heartbeatInterval'],
  ],
  gossip: ['clearTimer'],
};

const hasFurtherSteps = (stage: Stage): boolean => stage.milestones.some(({ id }) => isGoingFurther(stage, id));

describe.for(['en', 'ja'] as const)('in the language %s', (language) => {
  const textOf = (stage: Stage): string => readFileSync(join(root, taskFile(stage, language)), 'utf8');
  const mainSteps = (stage: Stage): Step[] =>
    readTask(stage, language).steps.filter(({ milestones: [first] }) => first && !isGoingFurther(stage, first));
  const textUpTo = (stage: Stage, steps: Step[]): string =>
    [readTask(stage, language).introduction, ...steps.map(({ markdown }) => markdown)].join('\n');
  /** A student may begin with stage 03, so only the Raft stages build on each other. */
  const earlierText = (stage: Stage): string =>
    mainPathStages
      .filter(
        (each) => each.number < stage.number && [each, stage].every(({ imports }) => imports.includes('@weekend/raft')),
      )
      .map((each) => textUpTo(each, mainSteps(each)))
      .join('\n');

  const unexplainedNames = (stage: Stage, steps: readonly Step[], solution: string): [string, string][] =>
    [...namesByHandler(stage, solution)].flatMap(([handler, names]) => {
      const mention = new RegExp(`\`${handler}\`|^${handler}\\(`, 'm');
      const count = 1 + steps.findLastIndex(({ markdown }) => mention.test(markdown));
      const known = codeWords(`${earlierText(stage)}\n${textUpTo(stage, steps.slice(0, count))}`);
      return names.filter((name) => !known.has(name)).map((name): [string, string] => [handler, name]);
    });

  test.for(guidedStages)('the main path of $name explains the names of each function by its last step', (stage) => {
    expect(unexplainedNames(stage, mainSteps(stage), solveMainPath(stage))).toEqual([]);
  });

  test.for(guidedStages.filter(hasFurtherSteps))('the further steps of $name explain their names too', (stage) => {
    const missing = unexplainedNames(stage, readTask(stage, language).steps, solveAllSteps(stage));
    const isNeeded = ([handler, name]: [string, string]): boolean =>
      !(referenceOnly[handler] ?? referenceOnly[stage.name])?.includes(name);
    expect(missing.filter(isNeeded).map(String)).toEqual([]);
  });

  test.for(stages)('each milestone of $name has one step', (stage) => {
    const { steps } = readTask(stage, language);
    expect(steps.flatMap(({ milestones }) => milestones).sort()).toEqual(stage.milestones.map(({ id }) => id).sort());
    expect(steps.map(({ milestones }) => milestones)).toEqual(
      readTask(stage, 'en').steps.map(({ milestones }) => milestones),
    );
    // The grader reaches the milestones of the main path in the order of the steps.
    const order = stage.milestones.map(({ id }) => id).filter((id) => !isGoingFurther(stage, id));
    expect(mainSteps(stage).flatMap(({ milestones }) => milestones)).toEqual(order);
  });

  test.for(guidedStages)('each step of $name has its number, and a section of the book', (stage) => {
    for (const { heading, number, book } of readTask(stage, language).steps) {
      expect(heading).toMatch(new RegExp(`^\\S+ ${number}[:：]`));
      const [file = '', anchor] = book?.href.split('#') ?? [];
      const headings = readFileSync(join(root, 'exercises', stage.folder, file), 'utf8').match(/(?<=^#+ ).*/gm);
      expect(headings?.map(slug), heading).toContain(anchor);
    }
  });

  test.for(builtInStages)('the task of $name links its translation, outside its introduction', (stage) => {
    const link = `](${basename(taskFile(stage, language === 'en' ? 'ja' : 'en'))})`;
    expect(textOf(stage)).toContain(link);
    expect(readTask(stage, language).introduction).not.toContain(link);
  });

  test.for(builtInStages)('the task of $name has rules, and ends with a fold', { tags: ['house-rules'] }, (stage) => {
    expect(textOf(stage)).toMatch(/<\/details>\n$/);
    expect(readTask(stage, language).rules?.markdown).toBeTruthy();
  });

  test.for(builtInStages)('the task of $name marks its commands', (stage) => {
    expect(withoutTerminal(textOf(stage))).not.toMatch(/\b(npx|npm|curl) /);
  });
});

/** Returns the words in the code blocks and code spans of a text. */
const codeWords = (markdown: string): Set<string> =>
  new Set(
    (markdown.match(/```[\s\S]*?```|``.+?``|`[^`]+`/g) ?? []).flatMap((code) => [
      ...(code.match(/\w+/g) ?? []),
      ...(code.match(/[\w-]+/g) ?? []),
    ]),
  );

/** Returns the framework's names that each written function uses, also through the functions that it calls. */
function namesByHandler(stage: Stage, solution: string): Map<string, string[]> {
  const { body } = parseSync('stage.ts', solution).program;
  const framework = frameworkNames(stage);
  const imported = new Set(
    body.flatMap((node) => (node.type === 'ImportDeclaration' ? node.specifiers : [])).map(({ local }) => local.name),
  );
  const given = namesIn(
    parseSync('stub.ts', withoutComments(workspacePaths.originalStub(stage)).replaceAll(/^import [^;]*;/gm, ''))
      .program,
  );
  const helpers = body.filter(({ type }) => /^(Function|Variable|Class)Declaration$/.test(type));
  const own = new Set(body.flatMap((node) => descendants(node)).flatMap(declaredField));
  const isExplainable = (name: string): boolean =>
    framework.has(name) && !foreignNames.has(name) && !own.has(name) && !given.includes(name);
  // The stage does not list its optional handlers.
  const isHandler = (name: string): boolean => stage.handlers.includes(name) || /^on[A-Z]/.test(name);
  const exported = body.filter(({ type }) => type === 'ExportNamedDeclaration').flatMap((node) => descendants(node));
  const handlers = exported.flatMap((node) =>
    node.type === 'Property' && node.key.type === 'Identifier' && isHandler(node.key.name)
      ? [[node.key.name, node.value] as const]
      : [],
  );
  return new Map(
    handlers.map(([handler, node]) => {
      const reached = new Set<Node>([node]);
      const variables = new Set<string>();
      for (const each of reached) {
        for (const name of descendants(each).flatMap(identifier)) variables.add(name);
        for (const helper of helpers)
          if (variables.has(descendants(helper).flatMap(identifier)[0] ?? '')) reached.add(helper);
      }
      const used = [
        ...[...reached].flatMap(namesIn),
        ...[...variables].filter((name) => imported.has(name) && name !== 'notWritten'),
      ];
      return [handler, [...new Set(used)].filter(isExplainable)];
    }),
  );
}

/** Returns a node and all nodes in it, without the types of values. */
const descendants = (node: Node): Node[] => [
  node,
  ...(visitorKeys[node.type] ?? [])
    .filter((key) => !/^(type\w+|returnType)$/.test(key))
    .flatMap((key) => node[key as keyof Node] as unknown as Node | Node[])
    .filter(Boolean)
    .flatMap(descendants),
];

const identifier = (node: Node): string[] => (node.type === 'Identifier' ? [node.name] : []);

const declaredField = (node: Node): string[] =>
  node.type === 'TSPropertySignature' || node.type === 'TSMethodSignature' ? identifier(node.key) : [];

/** Returns the fields and strings in a piece of code. `list.at(0)` calls the language, but `completion.at` is a field. */
function namesIn(code: Node): string[] {
  const nodes = descendants(code);
  const called = new Set<Node>(nodes.flatMap((node) => (node.type === 'CallExpression' ? [node.callee] : [])));
  return nodes.flatMap((node) => {
    if (node.type === 'MemberExpression' && !node.computed)
      return identifier(node.property).filter((name) => !called.has(node) || !builtInMethods.has(name));
    if (node.type === 'Property' && !node.computed) return identifier(node.key);
    return node.type === 'Literal' && typeof node.value === 'string' ? [node.value] : [];
  });
}

/** Returns the exports, fields and strings in the sources of the packages that a stage may import. */
function frameworkNames({ imports }: Stage): Set<string> {
  const files = imports.flatMap((name) =>
    globSync(join(root, 'packages', basename(name), 'src/**/!(*.test|*.suite).ts')),
  );
  const code = withoutComments(files.map((file) => readFileSync(file, 'utf8')).join('\n'));
  return new Set(code.match(/(?<=export (const|function|\* as) )\w+|\w+(?=\??[:(<])|(?<=')[\w-]+(?=')/g));
}

/** Names of the language, and of the references' own objects, that also occur in the framework. */
const foreignNames = new Set(['isFinite', 'length', 'size', 'string', 'worker', 'queueLength']);

const builtInMethods = new Set(
  [JSON, Math, ...[Array, Map, Number, Object, Promise, Set, String].flatMap((each) => [each, each.prototype])].flatMap(
    (each) => Object.getOwnPropertyNames(each),
  ),
);
