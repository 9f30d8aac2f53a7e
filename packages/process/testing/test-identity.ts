/** Opens the identity of a folder in memory, and runs a handshake between two of them. */
import type { OrderedStore, Saved } from '@weekend/log-store';
import { type FolderRecord, type Founding, saveRecord } from '../src/identity/folder-record.ts';
import { Identity, type IdentityOptions } from '../src/identity/identity.ts';
import { Acceptor } from '../src/network/acceptor.ts';
import { Dialer } from '../src/network/dialer.ts';
import type { HandshakeOptions } from '../src/network/handshake.ts';
import { DiskHistory } from '../src/storage/disk-history.ts';
import { mapStore } from './map-store.ts';

export const founding: Founding = {
  cluster: 'c1',
  voters: ['n1', 'n2', 'n3'],
  folders: { n1: 'a', n2: 'b', n3: 'c' },
  absent: [],
};

/** By default, opens an empty folder as n1, with the peers n2 and n3. */
export async function openFolder(
  flags: Partial<IdentityOptions> = {},
  store: OrderedStore = mapStore(),
  saved: Saved = {},
): Promise<HandshakeOptions> {
  const options = { id: 'n1', clusterKey: 'key', peers: { n2: 0, n3: 0 }, hasChangedMembers: () => false, ...flags };
  const disk = await DiskHistory.open(options.id, store);
  return { ...options, me: options.id, disk, identity: await Identity.open(options, store, disk, saved) };
}

export async function openRecord(record: FolderRecord, flags: Partial<IdentityOptions> = {}) {
  const store = mapStore();
  await saveRecord(store, record);
  return openFolder(flags, store);
}

export const frameOf = (message: unknown): Buffer => Buffer.from(JSON.stringify(message));

/** Returns both sides, and the first refusal or `open`. The receiver gets each frame without the fields in `omitted`. */
export function shakeHands(from: HandshakeOptions, to: HandshakeOptions, omitted: readonly string[] = []) {
  const dialer = new Dialer(from, to.me, 'host:1');
  const acceptor = new Acceptor({ accepts: () => true, ...to });
  let result: object | string = dialer.hello;
  for (const side of [acceptor, dialer, acceptor, dialer]) {
    if (typeof result === 'string') break;
    const fields: [string, unknown][] = Object.entries(result).filter(([field]) => !omitted.includes(field));
    result = side.receive(frameOf(Object.fromEntries(fields)));
  }
  return { dialer, acceptor, result };
}
