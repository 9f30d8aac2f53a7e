/** The message with which a node names its folder and its cluster, after the handshake and after each change. */
import { isNodeName } from '../network/addresses.ts';
import type { Support } from './first-start.ts';
import type { Founding } from './folder-record.ts';

export const announcementKind = 'weekend/identity';

export interface Announcement {
  folder: string;
  founding?: Founding | undefined;
  /** Only on a blank node. */
  support?: Support | undefined;
}

export const isId = (value: unknown): value is string => typeof value === 'string' && /^\w{0,64}$/.test(value);

/** Returns undefined if the message is not a valid announcement. */
export function parseAnnouncement(message: object): Announcement | undefined {
  const { folder, founding, support } = message as Announcement;
  if (!isId(folder)) return undefined;
  if (!founding) return typeof support?.voters === 'string' ? { folder, support } : undefined;
  const { cluster, voters, folders, absent } = founding;
  const hasNames = [voters, absent].every((names) => Array.isArray(names) && names.every(isName));
  const hasIds = isId(cluster) && typeof folders === 'object' && folders && Object.values(folders).every(isId);
  const isValid = hasNames && hasIds && absent.every((voter) => folders[voter]);
  return isValid ? { folder, founding: { cluster, voters, folders, absent } } : undefined;
}

const isName = (value: unknown): boolean => typeof value === 'string' && isNodeName(value);
