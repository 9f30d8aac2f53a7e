/** Checks that the texts of a stage cite only steps of its task, and only rules and sections that a paper has. */
import { addedStages } from '@weekend/grading/stages';
import type { File, Rule } from '../rule.ts';

export const citations: Rule = {
  name: 'every cited step, rule and section exists',
  check: (files) => files.flatMap((file) => checkFile(file, files)),
  broken: [
    { path: 'exercises/06-log-store/README.md', text: '## Step 1: Save\n<!-- milestones: save -->\n' },
    {
      path: 'packages/grading/src/suites/06-log-store/texts/en.ts',
      text: "    save: {\n      rule: 'Step 2: in order',\n",
    },
  ],
};

/** The sections that texts may cite. Look a section up in its paper before you add it. */
const sections: Readonly<Record<string, string>> = {
  Raft: '2 5 5.1 5.2 5.3 5.4 5.4.1 5.4.2 5.4.3 5.5 5.6 6 7 8 9.3',
  dissertation: '4.1 4.2 4.2.1 4.2.2 4.2.3 6.3 6.4 6.4.1 9.6 10.2.1 10.2.2',
  SWIM: '3 3.1 3.2 4 4.1 4.2 4.3',
  Borg: '2.5 3.2 3.4',
  Omega: '3.4',
  Sparrow: '3',
};

const papersOf = (stage: string): string[] =>
  stage === 'gossip' ? ['SWIM'] : stage === 'scheduling' ? ['Borg', 'Omega', 'Sparrow'] : ['Raft', 'dissertation'];

const stageText =
  /^(?:exercises\/\d\d-|packages\/grading\/src\/suites\/(?=[\w-]+\/texts\/)(?:\d\d-)?|packages\/lessons\/src\/stages\/)([\w-]+)\//;
const stepNotes = /^packages\/grading\/src\/texts\/steps\./;

/** The id of a milestone, a mistake or a step note, at the start of its entry in a catalogue. */
const entryStart = /^ {2,4}'?([\w-]+)'?: [{(]/;

function checkFile({ path, text }: File, files: readonly File[]): string[] {
  const stageOfFile = stageText.exec(path)?.[1];
  if (!stageOfFile && !stepNotes.test(path)) return [];
  // An added stage cites other papers.
  if (addedStages.some(({ name }) => name === stageOfFile)) return [];
  let id = '';
  return text.split('\n').flatMap((line, index) => {
    id = entryStart.exec(line)?.[1] ?? id;
    if (!/\d/.test(line)) return [];
    const stage = stageOfFile ?? stageWithNote(id, files);
    const missing = [...missingSteps(line, id, stage, files), ...missingRules(line), ...missingSections(line, stage)];
    return missing.map((citation) => `${path}:${index + 1} cites "${citation}" — cite what exists`);
  });
}

function stageWithNote(id: string, files: readonly File[]): string {
  const milestone = files.find(({ path, text }) => path.includes('/milestones/') && text.includes(`'${id}'`));
  return milestone?.path.split('/')[4]?.slice('NN-'.length) ?? '';
}

/** A citation can also name what the step contains: a milestone, a sample, a name in code, or the letters of cases. */
function missingSteps(line: string, id: string, stage: string, files: readonly File[]): string[] {
  // Figure 2 has steps of its own.
  if (/Figure 2|図 2/.test(line)) return [];
  const cited = line.matchAll(
    /(rule: '|(?:example|sample) in |`\w+` of |cases [A-Z] and [A-Z] of )?(?:step|ステップ) (\d+)/gi,
  );
  return [...cited].flatMap(([citation, subject = '', number]) => {
    const task = files.find(({ path }) => path.startsWith('exercises/') && path.endsWith(`-${stage}/README.md`));
    const step = task?.text.split(/^## /m).find((section) => section.startsWith(`Step ${number}:`));
    return step !== undefined && contentsOf(subject, id).every((part) => step.includes(part)) ? [] : citation;
  });
}

function contentsOf(subject: string, id: string): string[] {
  if (subject.startsWith('rule')) return [` ${id} `];
  if (/^(example|sample)/i.test(subject)) return ['```'];
  return subject.match(/(?<=`)\w+/g) ?? subject.match(/\b[A-Z]\b/g)?.map((letter) => `\n${letter} `) ?? [];
}

/** No task numbers its rules. Figures 2 and 13 of the Raft paper do. */
const missingRules = (line: string): string[] =>
  /(Figure|図) (2|13)\b/.test(line) ? [] : (line.match(/(\brules?|規則) \d+\b(?! つ)/gi) ?? []);

const missingSections = (line: string, stage: string): string[] =>
  [...line.matchAll(/(?:(\w+|博士論文) )?§(\d+(?:\.\d+)*)/g)].flatMap(([citation, word = '', section = '']) => {
    const named = word.replace(/^(Dissertation|博士論文)$/, 'dissertation');
    const papers = Object.hasOwn(sections, named) ? [named] : papersOf(stage);
    return papers.some((paper) => sections[paper]?.split(' ').includes(section)) ? [] : citation;
  });
