/** The child process that runs an experiment with other people's code. It sends each output to its parent. */
import { type Language, setLanguage } from '@weekend/messages/language';
import { eventChannel } from '@weekend/runner/isolation/events';
import { writeAll } from '@weekend/runner/isolation/write-all';
import { runExperiment } from './run-experiment.ts';

const [language, stage = '', file = '', rules = ''] = process.argv.slice(2);
setLanguage(language as Language);
await runExperiment(stage, file, rules, (output) => writeAll(eventChannel, `${JSON.stringify(output)}\n`));
