/** With NODE_USE_ENV_PROXY, Node.js sends all requests to the proxy in HTTP_PROXY, which cannot reach the nodes. */

/** Adds `hosts` to those that this process and its children reach directly. */
export function bypassProxy(hosts: readonly string[] = ['127.0.0.1', 'localhost', '[::1]']): void {
  const { env } = process;
  if (!env.http_proxy && !env.HTTP_PROXY) return;
  const direct = env.no_proxy || env.NO_PROXY;
  // In a longer list, not every program understands `*`.
  if (direct === '*') return;
  env.no_proxy = [direct ?? [], hosts].flat().filter(Boolean).join(',');
  env.NO_PROXY = env.no_proxy;
  const http = process.getBuiltinModule('node:http');
  const options = Reflect.get(http.globalAgent, 'options');
  // Without NODE_USE_ENV_PROXY, the next line would turn the proxy on.
  if (options.proxyEnv) http.setGlobalProxyFromEnv();
}
