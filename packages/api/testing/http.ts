/** Sends HTTP requests for tests. */
import type { Cluster } from './cluster.ts';

export interface HttpResult {
  status: number;
  text: string;
  headers: Headers;
}

/** Returns a function that sends requests to one node. `path` begins with the first segment after `/v1/`. */
export const requestFrom =
  (cluster: Cluster, id: string) =>
  async (method: string, path: string, body?: string | Buffer): Promise<HttpResult> => {
    const response = await fetch(`http://${cluster.at(id)}/v1/${path}`, {
      method,
      ...(body !== undefined && { body }),
    });
    return { status: response.status, text: await response.text(), headers: response.headers };
  };

export const indexOf = ({ headers }: HttpResult): number => Number(headers.get('X-Consul-Index'));
