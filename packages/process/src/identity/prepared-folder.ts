/**
 * A command that creates all folders of a cluster gives them their ids beforehand, in the file PREPARED. The node moves this record
 * into its database at its first start, so that the id cannot outlive the data.
 */
import { existsSync } from 'node:fs';
import { mkdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { OrderedStore } from '@weekend/log-store';
import type { Address } from '@weekend/protocol';
import { encode } from '../codec.ts';
import { replaceSmallFile } from '../storage/small-file.ts';
import { type FolderRecord, type Founding, newFounding, newId, readRecord, saveRecord } from './folder-record.ts';

const fileIn = (data: string): string => join(data, 'PREPARED');

export const isPrepared = (data: string): boolean => existsSync(fileIn(data));

/** Returns the record of each node of a new cluster. `nodes` can include nodes that are added later. */
export function newRecords(
  nodes: readonly Address[],
  voters: readonly Address[],
): { founding: Founding; records: Map<Address, FolderRecord> } {
  const ids = nodes.map((node) => [node, newId()] as const);
  const founding = newFounding(voters, Object.fromEntries(ids));
  return { founding, records: new Map(ids.map(([node, folder]) => [node, { folder, founding }])) };
}

/** Creates the data folders of a new cluster. `dataOf` returns the path of a node's folder. */
export async function prepareFolders(
  nodes: readonly Address[],
  voters: readonly Address[],
  dataOf: (node: Address) => string,
): Promise<Founding> {
  const { founding, records } = newRecords(nodes, voters);
  await Promise.all(
    [...records].map(async ([node, record]) => {
      await mkdir(dataOf(node), { recursive: true });
      await replaceSmallFile(fileIn(dataOf(node)), encode(record));
    }),
  );
  return founding;
}

export async function importPreparedRecord(data: string, store: OrderedStore): Promise<void> {
  if (!isPrepared(data)) return;
  if (!(await readRecord(store))) await saveRecord(store, JSON.parse(await readFile(fileIn(data), 'utf8')));
  await rm(fileIn(data));
}
