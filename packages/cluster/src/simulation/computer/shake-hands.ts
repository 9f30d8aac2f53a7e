/** Runs the real handshake between two simulated nodes, at once and without a socket. */
import { Acceptor, acceptsName, Dialer, type NetworkOptions } from '@weekend/process';

export interface Party extends NetworkOptions {
  /** An earlier release neither sends nor reads the ids of folders and clusters. */
  isEarlierRelease: boolean;
}

export interface Connection {
  dialer: Dialer;
  acceptor: Acceptor;
}

/** Returns undefined if one of the nodes refuses the other. */
export function shakeHands(from: Party, to: Party): Connection | undefined {
  const dialer = new Dialer(from, to.me, '');
  const acceptor = new Acceptor({ ...to, accepts: (name) => acceptsName(to, name) });
  const withoutIds = (from.isEarlierRelease || to.isEarlierRelease) && { folder: undefined, cluster: undefined };
  const frameOf = (message: object): Buffer => Buffer.from(JSON.stringify({ ...message, ...withoutIds }));
  let message: object | string = dialer.hello;
  while (typeof message !== 'string') {
    const reply = acceptor.receive(frameOf(message));
    message = typeof reply === 'string' ? reply : dialer.receive(frameOf(reply));
  }
  return message === 'open' ? { dialer, acceptor } : undefined;
}
