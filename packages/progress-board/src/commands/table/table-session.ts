/** Runs a student's node in each round of a table, and prints what happens to it. */

import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { t } from '@weekend/messages/t';
import { print } from '@weekend/system/terminal/output';
import { colorize, stripControlCharacters, wrapText } from '@weekend/system/terminal/text';
import type { BoardLogin } from '@weekend/workshop/workspace/board-login';
import { nodeId, type Round, type SeatEvent, TableSeat, toOneLine } from '../../table/seat.ts';
import { chooseTableFiles, type TableFile } from './entry-check.ts';
import { sendLine } from './send-line.ts';
import { type NodeStatus, TableNode } from './table-node.ts';
import { describeLines, describeRole } from './table-sentences.ts';

export interface TableSettings {
  membership: BoardLogin;
  table: number;
  /** The folder for the node's data. */
  folder: string;
  /** The first of two free ports. */
  port: number;
}

type Topic = 'files' | 'board' | 'role';

/** The board shows this many of the last lines in each laptop's log. */
const projectedLines = 6;

export class TableSession {
  readonly seat: TableSeat;
  readonly #settings: TableSettings;
  /** The text that was printed last about each topic. */
  readonly #printed = new Map<Topic, string>();
  /** The round that the board has announced. Missing while the student waits. */
  #round: Round | undefined;
  #running: { round: Round; node: TableNode; ownStages: string[]; status?: NodeStatus } | undefined;

  constructor(settings: TableSettings) {
    this.#settings = settings;
    this.seat = new TableSeat(settings.membership, settings.table, settings.port);
    this.#chooseFiles();
  }

  onEvent(event: SeatEvent): void {
    const { membership, table } = this.#settings;
    if (event.kind === 'disconnected') {
      this.#say('board', t('seat-disconnected', { host: new URL(membership.url).host }));
      return;
    }
    this.#round = event.kind === 'round' ? event : undefined;
    if (event.kind === 'round') this.#say('board', t(event.isCut ? 'seat-cut' : 'seat-connected'));
    else if (event.missing > 0) this.#say('board', t('seat-too-few', { table, count: event.missing }));
    else this.#say('board', t(event.isRunning ? 'seat-late' : 'seat-waiting', { table }));
  }

  /** Starts the node of the announced round if necessary, and shows its status in the terminal and on the projector. */
  async update(signal: AbortSignal): Promise<void> {
    if (this.#running?.round.id !== this.#round?.id) {
      await this.stop();
      if (this.#round) await this.#start(this.#round);
    }
    if (!this.#running) return;
    const { node, round, ownStages, status: before = { lines: [], commitIndex: 0 } } = this.#running;
    const status = await node.status();
    // Ctrl-C also ends the node, which is no crash.
    if (signal.aborted) return;
    const { leader, isFirstStart, hasLostData, ...view } = status;
    this.#running.status = status;
    this.seat.show({ ...view, lines: view.lines.slice(-projectedLines), ownStages });
    if (hasLostData) this.#say('role', t('seat-lost-data'));
    else if (status.role === 'crashed')
      this.#show('role', `${stripControlCharacters(node.crash ?? '')}\n${wrap(t('seat-crashed'))}`);
    else if (status.role !== 'starting') this.#say('role', describeRole(status, this.#round ?? round));
    if (status.role !== 'crashed') for (const sentence of describeLines(before, status)) print(wrap(sentence));
  }

  async write(text: string): Promise<void> {
    const { node, status } = this.#running ?? {};
    if (toOneLine(text) === '') return;
    if (!node || node.crash !== undefined) return print(wrap(t('seat-no-node')));
    const line = toOneLine(`${this.#ownName()}: ${text}`);
    const leader = status?.leader;
    const canReach = leader && !this.#round?.unreachable.includes(leader);
    const result = canReach ? await sendLine(new URL(node.url).host, leader, line) : 'not-sent';
    print(colorize(result === 'saved' ? 'green' : 'yellow', wrap(t(`seat-${result}`))));
  }

  async stop(): Promise<void> {
    await this.#running?.node.stop();
    this.#running = undefined;
  }

  async #start(round: Round): Promise<void> {
    const { folder, port, table } = this.#settings;
    for (const name of readdirSync(folder))
      if (name !== round.id) rmSync(join(folder, name), { recursive: true, force: true });
    const [listen, http] = [`127.0.0.1:${port}`, `127.0.0.1:${port + 1}`];
    const peers: [string, string][] = [];
    for (const id of round.names.map((_, i) => nodeId(i)))
      peers.push([id, id === round.me ? listen : await this.seat.tunnel.addressOf(id)]);
    // The student may have changed or graded a file while they waited.
    const files = this.#chooseFiles();
    const lineup = Object.fromEntries(files.map(({ stage, file }) => [stage.name, file]));
    const node = new TableNode(round.me, round.clusterKey, {
      data: join(folder, round.id),
      listen,
      http,
      peers,
      lineup,
    });
    const ownStages = files.filter(({ whyReplaced }) => !whyReplaced).map(({ stage }) => stage.number);
    this.#running = { round, node, ownStages };
    this.#printed.delete('role');
    print(colorize('bold', wrap(t('seat-started', { table, names: round.names.filter(Boolean).join(', ') }))));
    print(wrap(t('seat-type', { url: node.url })));
  }

  /** The board adds a number to a name that several students have. */
  #ownName(): string {
    return this.#round?.names.find((_, i) => nodeId(i) === this.#round?.me) ?? this.#settings.membership.name;
  }

  #chooseFiles(): TableFile[] {
    const files = chooseTableFiles();
    const lines = files.flatMap(({ stage, whyReplaced }) =>
      (whyReplaced ?? t('seat-own-file'))
        .split('\n')
        .flatMap((line, i) => wrapText(line, (i === 0 ? stage.folder : '').padEnd(20))),
    );
    this.#show('files', `\n${lines.join('\n')}\n`);
    return files;
  }

  #say(topic: Topic, sentence: string): void {
    this.#show(topic, wrap(sentence));
  }

  /** Prints a text, unless it was the last one about its topic. */
  #show(topic: Topic, text: string): void {
    if (this.#printed.get(topic) !== text) print(text);
    this.#printed.set(topic, text);
  }
}

const wrap = (text: string): string => wrapText(text).join('\n');
