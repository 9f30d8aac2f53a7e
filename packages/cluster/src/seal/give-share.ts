/**
 * Sends a share of the cluster key to the sealed nodes, which wait until they have enough shares to compute the key.
 * Describes the result.
 */
import { t } from '@weekend/messages/t';
import type { ShareResult } from '@weekend/process';
import { weekendCommand } from '@weekend/system/terminal/command-line';
import { secretSharingStage } from '@weekend/workshop/secret-sharing';
import type { NodeConfig } from '../config/cluster-config.ts';
import type { RunningCluster } from '../running-cluster.ts';
import { readStatuses } from '../status/cluster-status.ts';
import { sendShare } from './send-share.ts';

export interface SealedNode {
  config: NodeConfig;
  /** The number of shares that the node has received. */
  given: number;
}

export async function findSealedNodes(
  cluster: RunningCluster,
  chosen: readonly NodeConfig[] = cluster.config.nodes,
): Promise<SealedNode[]> {
  const statuses = await readStatuses(cluster);
  return chosen.flatMap((config) => {
    const sealed = statuses.find(({ id }) => id === config.id)?.view?.sealed;
    return sealed ? [{ config, given: sealed.given }] : [];
  });
}

/** Returns the lowest number of shares that a node has. A node loses its shares when it restarts. */
export const fewestGiven = (sealed: readonly SealedNode[]): number => Math.min(...sealed.map(({ given }) => given));

export interface GivenShare {
  isAccepted: boolean;
  message: string;
}

/**
 * Sends a share to all nodes and returns the most important result. `text`: a share as `cluster up` printed it, with or without
 * the label before it.
 */
export async function giveShare(sealed: readonly SealedNode[], text: string): Promise<GivenShare> {
  const share = text.trim().replace(/^Unseal Key \d+:\s*/i, '');
  if (share.length > maxShareLength) return { isAccepted: false, message: t('unseal-too-long') };
  const results = await Promise.all(sealed.map(({ config }) => sendShare(config, share)));
  // Nodes can respond differently: after a restart, a node accepts a share that the others already have.
  const [furthest] = results
    .filter((result) => result !== undefined)
    .toSorted((a, b) => order.indexOf(a.kind) - order.indexOf(b.kind));
  if (!furthest) return { isAccepted: false, message: t('unseal-no-answer') };
  return { isAccepted: furthest.kind === 'accepted' || furthest.kind === 'open', message: describe(furthest) };
}

/** A node refuses a long request without a `ShareResult`. */
const maxShareLength = 150;

const order: readonly ShareResult['kind'][] = [
  'wrong-key',
  'open',
  'accepted',
  'already-given',
  'unknown-share',
  'wrong-length',
];

function describe(result: ShareResult): string {
  switch (result.kind) {
    case 'accepted':
      return t('unseal-accepted', { given: result.given, threshold: result.threshold });
    case 'open':
      return t('unseal-complete');
    case 'wrong-length':
      return t('unseal-wrong-length', { expected: result.expected, characters: result.characters });
    case 'unknown-share':
      return t('unseal-unknown-share', { cluster: result.cluster });
    case 'already-given':
      return t('unseal-already-given', { share: result.share });
    case 'wrong-key':
      return t('unseal-wrong-key', { command: `${weekendCommand()} grade ${secretSharingStage}` });
    default:
      return result satisfies never;
  }
}
