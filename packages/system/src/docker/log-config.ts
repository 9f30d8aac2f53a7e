/**
 * The log of each container and service. By default, Docker's logs have no limit. Docker adds the options of `daemon.json`, and
 * with `compress`, it starts no container that has only one file.
 */
export const logConfig = { Type: 'json-file', Config: { 'max-size': '10m', 'max-file': '2' } } as const;
