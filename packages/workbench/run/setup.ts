/** The settings with which a run starts, as plain data: its seed, its network, and whose code each node runs. */
import type { Address } from '@weekend/protocol';
import { type Network, reliableNetwork, unreliableNetwork } from '@weekend/simulator';

/** The stages that form a Raft node, in their order. */
export const stageNames = ['election', 'log-replication', 'kv-store'] as const;
export type StageName = (typeof stageNames)[number];

/** The module of a stage. A mutant is a small known mistake, identified by its number. */
export type Who = 'mine' | 'reference' | 'absent' | `mutant-${number}`;

/** Whose code a node runs, for each stage. */
export type Lineup = Readonly<Record<StageName, Who>>;

export interface Setup {
  /** The seed of the run, a whole number. */
  seed: number;
  network: NetworkName;
  /** Whose code each node runs, starting with `n1`. */
  lineups: readonly Lineup[];
}

export const networks = {
  /** A local network: delays of 1 to 10 ms, and no losses. */
  quick: reliableNetwork,
  /** A slow network, to see messages travel. */
  slow: { delay: { min: 15, max: 45 } },
  /** Loses, repeats, delays and reorders messages. */
  rough: unreliableNetwork,
} satisfies Record<string, Network>;

export type NetworkName = keyof typeof networks;

export const maxNodes = 9;

export const address = (place: number): Address => `n${place + 1}`;

/** Returns whose code a node runs for each stage: `who` for the stages up to `upTo`, and none for later stages. */
export function evenLineup(upTo: StageName, who: Who): Lineup {
  const last = stageNames.indexOf(upTo);
  const at = (stage: StageName): Who => (stageNames.indexOf(stage) <= last ? who : 'absent');
  return { election: at('election'), 'log-replication': at('log-replication'), 'kv-store': at('kv-store') };
}

export const evenSetup = (nodes: number, seed: number, lineup: Lineup, network: NetworkName = 'slow'): Setup => ({
  seed,
  network,
  lineups: Array.from({ length: nodes }, () => lineup),
});
