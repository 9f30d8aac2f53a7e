/** Parses IPv4 subnets such as 10.77.0.0/24, calculates their addresses, and checks whether two overlap. */

export interface Subnet {
  /** The first address, as a number. */
  first: number;
  /** The number of addresses, including those that nodes cannot use. */
  size: number;
}

/**
 * Parses a subnet. Returns `undefined` if the text is not in the standard form, in which all bits after the prefix are
 * zero.
 */
export function parseSubnet(text: string): Subnet | undefined {
  const network = subnetAround(text);
  return network && showSubnet(network) === text ? network : undefined;
}

/** Returns the subnet that contains an address with a prefix length: 10.77.0.9/24 is in 10.77.0.0/24. */
export function subnetAround(text: string): Subnet | undefined {
  const match = /^(\d{1,3})\.(\d{1,3})\.(\d{1,3})\.(\d{1,3})\/(\d{1,2})$/.exec(text);
  if (!match) return undefined;
  const [a, b, c, d, prefix] = match.slice(1).map(Number) as [number, number, number, number, number];
  if (Math.max(a, b, c, d) > 255 || prefix > 32) return undefined;
  const size = 2 ** (32 - prefix);
  const address = ((a * 256 + b) * 256 + c) * 256 + d;
  return { first: address - (address % size), size };
}

export const showSubnet = ({ first, size }: Subnet): string => `${showAddress(first)}/${32 - Math.log2(size)}`;

/** Returns the address at a position of the subnet. Position 0 is the network address. */
export const addressAt = ({ first }: Subnet, position: number): string => showAddress(first + position);

/** Returns the number of addresses for nodes: all except the network address, the gateway and the broadcast address. */
export const roomIn = ({ size }: Subnet): number => Math.max(0, size - 3);

export const overlap = (a: Subnet, b: Subnet): boolean => a.first < b.first + b.size && b.first < a.first + a.size;

const showAddress = (address: number): string =>
  [24, 16, 8, 0].map((bits) => Math.floor(address / 2 ** bits) % 256).join('.');
