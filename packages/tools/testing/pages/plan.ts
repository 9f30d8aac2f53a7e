/** Decides which commands of each page run, and where. */
import { type Stage, stages } from '@weekend/workshop/stages';
import { commandsIn, type Document, isPlaceholder, type PageCommand, pages } from './documents.ts';
import { findMistake } from './find-mistake.ts';
import { endless } from './reader-shell.ts';

/** Where a page's reader types its commands. */
interface Place {
  kind: 'repository' | 'starter';
  solved: readonly Stage[];
}

/** One test: a command, or all commands of a block whose output the page shows. */
export interface Step {
  edit: PageCommand['edit'];
  lines: string[];
  tags: string[];
  shown: string | undefined;
  /** The language in which the commands print. */
  language: 'en' | 'ja';
}

export interface PagePlan extends Document, Place {
  steps: Step[];
}

/** Matches the commands that are only checked, on every page. */
const notRunHere = [
  // `src/release` and the kit's test run these with a real installation.
  /^p?npm (start|install|create|run release)|create-raft-weekend|weekend (update|kit)|^\.\/weekend/,
  // These take long, or would start this test again.
  /^p?npm (test|run (test:|format|typecheck|build|bench|soak|book|reports|slips|mutants|picture))/,
  /weekend (bench|cluster simulate$)|--seeds \d{4}/,
];

/** The tests of `cluster` play these scenarios, so they run here only if the page shows their output. */
const testedScenario = /weekend cluster scenario (?!vault)/;

const startsCluster = /(weekend cluster|^docker compose) up.*/gm;
const usesCluster = /weekend cluster (?!scenario|simulate)|^curl /m;

/** Matches the commands on which no later command depends. Each of them runs once per place. */
const independent = /weekend (\w+ scenario|grade|replay|doctor|watch|workbench)|^npm |^npx vitest/;

/** Matches the commands that run once in all: a scenario, and Vitest, which the tests in `src/editor` run for each stage. */
const onceInAll = /\w+ scenario \w+|^npx vitest/;

const patternsByTag = {
  docker: /^docker |--runtime docker|cluster up .*--submission|generate-compose|class grade(?!.*--no-docker)/m,
  compose: /^docker compose|generate-compose/m,
  serf: /(^|\| )serf |gossip scenario/m,
  consul: /(^|\| )consul /m,
  vault: /(^|\| )vault |scenario vault/m,
  opentofu: /^tofu /m,
};

export async function planPages(
  { withDocker }: { withDocker: boolean },
  all: readonly Document[] = pages,
): Promise<PagePlan[]> {
  const plans: PagePlan[] = [];
  const seen = new Set<string>();
  // The list of all commands is no sequence of steps, and the kit has its own test.
  const sequences = all.filter(({ path }) => path !== 'docs/COMMANDS.md' && !path.includes('/kit/'));
  // The README comes first, because the first tier runs only its commands. Translations come last, and run only if they add a command or an output.
  for (const page of sequences.toSorted((a, b) => rankOf(a) - rankOf(b))) {
    const place = placeOf(page);
    let needed = 0; // The number of steps up to the last one that adds a command or an output.
    const steps: Step[] = [];
    for (const step of (await stepsOf(page)).filter(({ tags }) => tags.includes('docker') === withDocker)) {
      const line = step.lines.join('\n');
      const key = onceInAll.exec(line)?.[0] ?? [place.kind, ...place.solved.map(({ name }) => name), line].join();
      if (step.shown !== undefined || !seen.has(key)) needed = steps.push(step);
      else if (!independent.test(line)) steps.push(step);
      seen.add(key);
    }
    plans.push({ ...page, ...place, steps: needed === 0 || isJapanese(page) ? steps.slice(0, needed) : steps });
  }
  return plans.filter(({ steps }) => steps.length > 0);
}

const isJapanese = ({ path }: Document): boolean => /\bja\b/.test(path);

const rankOf = (page: Document): number => (page.path === 'README.md' ? -1 : Number(isJapanese(page)));

function placeOf({ path }: Document): Place {
  // This page promises to work before the reader has written any code.
  if (path === 'docs/CLUSTERS.md') return { kind: 'repository', solved: [] };
  if (path.startsWith('docs/'))
    return { kind: path.startsWith('docs/book/') ? 'starter' : 'repository', solved: stages };
  const solved = stages.filter(({ folder }) => path.startsWith(`exercises/${folder}/`));
  return { kind: path.includes('/') ? 'starter' : 'repository', solved };
}

async function stepsOf(page: Document): Promise<Step[]> {
  const commands = await runnableCommands(page);
  const language = isJapanese(page) ? 'ja' : 'en';
  // A block that uses a cluster needs Docker if the page has started its last cluster there.
  let clusterStart = '';
  return commands.flatMap((command): Step | [] => {
    const { line, block, edit } = command;
    const code = block?.code ?? line;
    // A command in a sentence or a table is no next step, so it needs the ports that Compose still has.
    const before =
      !block && line.includes('cluster up') && clusterStart.startsWith('docker') ? ['docker compose down'] : [];
    clusterStart = code.match(startsCluster)?.at(-1) ?? clusterStart;
    const tags = tagsOf(block && usesCluster.test(code) ? `${clusterStart}\n${code}` : code);
    // The test interrupts an endless command, so its output is incomplete.
    const shown = endless.test(code) ? undefined : block?.output;
    if (shown === undefined) return { edit, lines: [...before, line], tags, shown, language: 'en' };
    const inBlock = commands.filter((each) => each.block === block);
    return command === inBlock[0] ? { edit, lines: inBlock.map((each) => each.line), tags, shown, language } : [];
  });
}

async function runnableCommands({ path, text }: Document): Promise<PageCommand[]> {
  const commands: PageCommand[] = [];
  for (const command of commandsIn(text).filter(isRunnable)) {
    // Sentences in `docs` describe other situations, such as a damaged node. Other sentences may only name a command.
    if (!command.block && (path.startsWith('docs/') || (await findMistake(command.line, false)))) continue;
    commands.push(command);
  }
  return commands;
}

const tagsOf = (code: string): string[] =>
  Object.entries(patternsByTag).flatMap(([tag, pattern]) => (pattern.test(code) ? tag : []));

function isRunnable({ line, block }: PageCommand): boolean {
  if (block?.notRun || line.split(' ').some(isPlaceholder)) return false;
  return testedScenario.test(line) ? block?.output !== undefined : !notRunHere.some((pattern) => pattern.test(line));
}
