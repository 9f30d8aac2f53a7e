/** The record in a data folder's database that names the folder and its cluster. */
import { randomBytes } from 'node:crypto';
import type { OrderedStore } from '@weekend/log-store';
import type { Address } from '@weekend/protocol';
import { encode, parseObject } from '../codec.ts';

/** How a cluster began. All its folders have a copy. */
export interface Founding {
  /** A random id. It is empty for a cluster of an earlier release. */
  cluster: string;
  voters: readonly Address[];
  /** The id of each first voter's folder. */
  folders: Readonly<Record<Address, string>>;
  /** The first voters that were not running. Each takes its id from `folders` when it arrives. */
  absent: readonly Address[];
}

export interface FolderRecord {
  /** A random id. It is empty for a folder of an earlier release. */
  folder: string;
  /** Missing while the folder is blank. */
  founding?: Founding | undefined;
  /** Whether this is a first voter of an earlier release whose members had never changed. See `Identity.origin`. */
  isOriginal?: boolean;
}

/** A crash can tear the last write, so the founding does not overwrite the record of the blank folder. */
const blankKey = '\x7fidentity/blank';
const foundedKey = '\x7fidentity/founded';

export const newId = (): string => randomBytes(8).toString('hex');

/** Draws the ids of a new cluster. `present`: the voters whose folders have an id already. */
export const newFounding = (voters: readonly Address[], present: Founding['folders']): Founding => ({
  cluster: newId(),
  voters: voters.toSorted(),
  folders: Object.fromEntries(voters.map((voter) => [voter, present[voter] ?? newId()])),
  absent: voters.filter((voter) => !present[voter]),
});

export async function readRecord(store: OrderedStore): Promise<FolderRecord | undefined> {
  const record = parseObject((await store.get(foundedKey)) ?? '') ?? parseObject((await store.get(blankKey)) ?? '');
  return record as FolderRecord | undefined;
}

export const saveRecord = (store: OrderedStore, record: FolderRecord): Promise<void> =>
  store.batch([{ type: 'put', key: record.founding ? foundedKey : blankKey, value: encode(record) }], { sync: true });

/** Returns the first voters that a folder of format 4 has recorded. Not every such folder has a record. */
export async function readEarlierVoters(store: OrderedStore): Promise<Address[] | undefined> {
  return parseObject((await store.get('\x7fcluster')) ?? '')?.voters as Address[] | undefined;
}
