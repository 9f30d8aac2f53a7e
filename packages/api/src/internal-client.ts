/**
 * A client inside the node. It forwards the requests that arrive over HTTP to the leader, through the connections between the
 * nodes.
 */
import { RetryingClient } from '@weekend/client/gateway';
import { type EncodedSend, internalAddress, type NodeHandle } from '@weekend/process';
import type { NodeReply, Raft, Reply } from '@weekend/raft';

export class InternalClient {
  readonly retryingClient: RetryingClient;
  readonly address: string;
  readonly #unwatch: () => void;

  constructor(node: NodeHandle<Raft>, instanceId: string) {
    this.address = internalAddress(node.id, instanceId);
    this.retryingClient = new RetryingClient({
      send: (to, request) => {
        node.post(this.address, to ?? node.id, request);
        return node;
      },
    });
    let knownLeader: string | null = null;
    this.#unwatch = node.onChange(() => {
      const { leader } = node.description();
      if (leader === knownLeader) return;
      knownLeader = typeof leader === 'string' ? leader : null;
      this.retryingClient.onLeader(knownLeader);
    });
  }

  deliver(reply: EncodedSend): void {
    this.retryingClient.onReply((reply.copy ?? JSON.parse(reply.text)) as Reply | NodeReply);
  }

  close(): void {
    this.#unwatch();
    this.retryingClient.close();
  }
}
