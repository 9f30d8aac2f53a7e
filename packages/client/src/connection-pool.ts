/** A client's connections to all known nodes. Remembers which node is the leader. */
import type { Reply, Request, RequestId } from '@weekend/raft';
import { Connection } from './connection.ts';

export interface ConnectionPoolOptions {
  nodes: readonly string[];
  onReply(reply: Reply): void;
  onRefused(id: RequestId, why: string): void;
  onLost(connection: object): void;
  onLeader(leader: string | null): void;
}

export class ConnectionPool {
  /** Resolves when any node was reached for the first time. */
  readonly opened: Promise<void>;
  readonly #connections: readonly Connection[];
  readonly #onLeader: (leader: string | null) => void;
  #lastUsed = 0;

  constructor({ nodes, onReply, onRefused, onLost, onLeader }: ConnectionPoolOptions) {
    this.#onLeader = onLeader;
    let onOpened: () => void;
    this.opened = new Promise((resolve) => (onOpened = resolve));
    const events = {
      onReply,
      onRefused,
      onLeaderInfo: () => {
        onOpened();
        this.#reportLeader();
      },
      onLost: (connection: Connection) => {
        this.#reportLeader();
        onLost(connection);
      },
    };
    this.#connections = nodes.map((node) => new Connection({ node, ...events }));
  }

  /** Lists the nodes that cannot be reached, each with the reason. */
  get unreachableNodes(): string {
    return this.#connections
      .map(({ node, failureReason: unreachableNodes }) => `${node}: ${unreachableNodes}`)
      .join('; ');
  }

  /** Sends a request to the node `to`: directly if there is a connection to it, otherwise through another node. */
  send(to: string | null, request: Request): Connection | undefined {
    const direct =
      to === null ? undefined : this.#connections.find(({ leaderInfo, isOpen }) => leaderInfo?.node === to && isOpen);
    const connection = direct ?? this.#nextOpen();
    connection?.send(request, direct || to === null || connection.leaderInfo?.node === to ? undefined : to);
    return connection;
  }

  close(): void {
    for (const connection of this.#connections) connection.close();
  }

  /** Uses the nodes in turn, to distribute reads. */
  #nextOpen(): Connection | undefined {
    for (let attempt = 0; attempt < this.#connections.length; attempt++) {
      this.#lastUsed = (this.#lastUsed + 1) % this.#connections.length;
      const connection = this.#connections[this.#lastUsed];
      if (connection?.isOpen) return connection;
    }
    return undefined;
  }

  /** Uses the leader that the nodes with the newest term report. */
  #reportLeader(): void {
    const reports = this.#connections.flatMap(({ leaderInfo }) =>
      leaderInfo && leaderInfo.leader !== null ? [leaderInfo] : [],
    );
    const [newest] = reports.sort((a, b) => b.term - a.term);
    this.#onLeader(newest?.leader ?? null);
  }
}
