/** The interface of a cluster that can be measured: ours or etcd. */

export interface Store {
  name: string;
  put(key: string, value: string): Promise<unknown>;
  /**
   * Reads a value. `consistent`: a majority confirms the read. Otherwise one node returns its own value, which can be outdated.
   */
  get(key: string, consistent: boolean): Promise<unknown>;
  /** Returns how many times the leader has synced its disk since it started, or `undefined` if it does not report this. */
  syncs(): Promise<number | undefined>;
  /**
   * Kills the leader and returns the milliseconds until the next acknowledged write. Then restarts the killed node and waits
   * for it.
   */
  failOver(): Promise<number>;
  down(): Promise<void>;
}
