/** Values that several mistakes of stage 09 use. */

export interface Accused {
  node: string;
  target: string;
  status: string;
}

/** A statement about a member: `suspect (incarnation 3)`. */
export interface Statement {
  status: string;
  incarnation: number;
}

export interface Relayed {
  node: string;
  requester: string;
  target: string;
}

export interface Transmitted {
  node: string;
  update: string;
  times: number;
  limit: number;
}

export interface Waited {
  node: string;
  member: string;
  status: string;
  periods: number;
}
