/** Runs the commands of one page in `sh`, with ports that are free on this machine. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { delimiter, dirname, join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { applyEdit } from './apply-edit.ts';
import { CopiedValues } from './copied-values.ts';
import { isShownFailure } from './shown-output.ts';

/** Matches the commands that continue until Ctrl-C. */
export const endless = /weekend (watch|workbench|class board)|(logs|status) .*(-f|--follow)\b/;

/** Matches the output which shows that such a command works: points or steps, an address, or a node's name. */
const isWorking = /\d (points|steps)|http:\/\/|\bn(ode)?\d/;

/** `docker compose down` would stop all containers at once, which can deadlock the engine. See leave-in-turn.ts in `cluster`. */
const stopInTurn = 'for id in $(docker compose ps -q); do docker stop "$id"; done';

/** `diff` prints a patch into a pipe, but a page shows what it prints in a terminal. */
const imitateTerminal = 'export NODE_OPTIONS="$NODE_OPTIONS --import=data:text/javascript,process.stdout.isTTY=true"';

interface RunOptions {
  signal?: AbortSignal;
  /** The output that the page shows for the command's block. */
  shown?: string | undefined;
  language?: 'en' | 'ja';
}

export class ReaderShell {
  readonly #folder: string;
  readonly #firstPort: number;
  readonly #exports: string[] = [];
  readonly #copied = new CopiedValues();
  #unsealKeys: string[] = [];

  constructor(folder: string, firstPort: number) {
    this.#folder = folder;
    this.#firstPort = firstPort;
  }

  /** Runs a command. Answers yes to a question, and enters the unseal keys that an earlier command printed. */
  async run(
    line: string,
    { signal, shown = '', language = 'en' }: RunOptions = {},
  ): Promise<{ succeeded: boolean; output: string }> {
    const terminal = shown && line.includes('weekend diff') ? [imitateTerminal] : [];
    const script = ['exec 2>&1', ...terminal, ...this.#exports, this.#adapt(line)].join('\n');
    if (line.startsWith('export ')) this.#exports.push(this.#adapt(line));
    const child = spawn('sh', ['-c', script], { cwd: this.#folder, env: this.#environment(language), detached: true });
    const stop = (): void => void process.kill(-(child.pid as number), 'SIGTERM');
    signal?.addEventListener('abort', stop);
    child.stdin.on('error', () => {}).end(`${line.includes('unseal') ? this.#unsealKeys.join('\n') : 'y'}\n`);
    let output = '';
    let wasStopped = false;
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      output += text;
      if (wasStopped || !endless.test(line) || !isWorking.test(output) || /^Cannot /m.test(output)) return;
      wasStopped = true;
      if (child.exitCode === null) stop();
    });
    const [code] = await once(child, 'close');
    signal?.removeEventListener('abort', stop);
    output = stripVTControlCharacters(output);
    this.#unsealKeys = output.match(/^Unseal Key .*/gm) ?? this.#unsealKeys;
    this.#copied.read(shown, output);
    const showsDifference = code === 1 && line.includes('weekend diff') && /^(@@|▸)/m.test(output);
    const showsFailure = code === 1 && isShownFailure(shown, output);
    // The README asks all five nodes for a key after one was killed. curl's exit code is that of the last node.
    if (line.includes('808[0-4]')) return { succeeded: output.match(/hello/g)?.length === 4, output };
    return { succeeded: code === 0 || wasStopped || showsDifference || showsFailure, output };
  }

  save(edit: string): void {
    applyEdit(this.#folder, this.#replacePorts(edit));
  }

  #replacePorts(text: string): string {
    return text.replaceAll(/\b808(\d)\b/g, (_, offset) => String(this.#firstPort + Number(offset)));
  }

  #adapt(line: string): string {
    const port = this.#firstPort;
    return (
      this.#copied
        .paste(this.#replacePorts(line))
        // npx would download a program that the folder does not contain.
        .replaceAll(/\bnpx /g, 'node_modules/.bin/')
        .replace('808[0-4]', `[${port}-${port + 4}]`)
        // curl prints a progress meter into a pipe, but not in the reader's terminal.
        .replace(/^curl /, '$&--no-progress-meter ')
        .replace(/weekend cluster up|generate-compose\.ts/, `$& --base-port ${port}`)
        .replace('generate-compose.ts', `$& --subnet 10.${port % 200}.${process.pid % 200}.0/24`)
        // The reader answers this command's question in a terminal.
        .replace('weekend cluster down', '$& --yes')
        .replace(/class board( --lan)?/, `class board --port ${port}`)
        .replace('docker compose down', (words) => `${stopInTurn}; ${words}`)
        .replaceAll('docker compose', (words) =>
          spawnSync('docker', ['compose', 'version']).status === 0 ? words : 'docker-compose',
        )
    );
  }

  #environment(language: string): NodeJS.ProcessEnv {
    return {
      ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(npm_|VITEST|INIT_CWD)/.test(name))),
      PATH: [dirname(process.execPath), join(this.#folder, 'node_modules/.bin'), process.env.PATH].join(delimiter),
      COMPOSE_PROJECT_NAME: `weekend-pages-${process.pid}`,
      WEEKEND_LANG: language,
      NO_COLOR: '1',
    };
  }
}
