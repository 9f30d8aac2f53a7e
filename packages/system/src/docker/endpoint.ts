/**
 * Finds the address of the Docker engine as the `docker` command does: DOCKER_HOST, then DOCKER_CONTEXT, then the context that
 * `docker context use` has chosen, then the usual sockets.
 */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import type { DockerOptions } from 'dockerode';
import { tryReadJson } from '../files/atomic-file.ts';

export interface Endpoint {
  /** The address as users know it, such as `unix:///var/run/docker.sock`. */
  host: string;
  options: DockerOptions;
}

/** Returns the engine's address. Throws if the chosen context is missing, or if its address cannot be read. */
export function findEndpoint(): Endpoint {
  const { DOCKER_HOST, DOCKER_CONTEXT, DOCKER_CERT_PATH, DOCKER_TLS_VERIFY } = process.env;
  if (DOCKER_HOST) {
    const certificates = DOCKER_CERT_PATH ?? (DOCKER_TLS_VERIFY ? configFolder() : undefined);
    return { host: DOCKER_HOST, options: optionsFor(DOCKER_HOST, certificates) };
  }
  const context = DOCKER_CONTEXT || readDockerConfig().currentContext;
  if (context && context !== 'default') return contextEndpoint(context);
  if (process.platform === 'win32') return { host: 'npipe:////./pipe/docker_engine', options: {} };
  const rootless = process.env.XDG_RUNTIME_DIR ? [join(process.env.XDG_RUNTIME_DIR, 'docker.sock')] : [];
  const sockets = ['/var/run/docker.sock', ...rootless, join(homedir(), '.docker/run/docker.sock')];
  const socketPath = sockets.find((path) => existsSync(path)) ?? '/var/run/docker.sock';
  return { host: `unix://${socketPath}`, options: { socketPath } };
}

const configFolder = (): string => process.env.DOCKER_CONFIG || join(homedir(), '.docker');

interface DockerConfig {
  currentContext?: string;
  credsStore?: string;
  credHelpers?: Record<string, string>;
  auths?: Record<string, { auth?: string; identitytoken?: string }>;
}

/** Returns the settings of the `docker` command. Like that command, it ignores a missing or damaged file. */
export const readDockerConfig = (): DockerConfig => tryReadJson(join(configFolder(), 'config.json')) ?? {};

/** Reads the address from a Docker context. The context's folder is named after the SHA-256 hash of its name. */
function contextEndpoint(name: string): Endpoint {
  const id = createHash('sha256').update(name).digest('hex');
  const file = join(configFolder(), 'contexts', 'meta', id, 'meta.json');
  if (!existsSync(file)) throw new Error(`the Docker context "${name}" does not exist`);
  const host = readHost(file);
  if (!host) throw new Error(`the Docker context "${name}" has no address. Its file ${file} may be damaged`);
  const certificates = join(configFolder(), 'contexts', 'tls', id, 'docker');
  return { host, options: optionsFor(host, existsSync(certificates) ? certificates : undefined) };
}

/** Reads the engine's address from the file of a Docker context. Returns `undefined` if the file is damaged. */
function readHost(file: string): string | undefined {
  const context: { Endpoints?: { docker?: { Host?: unknown } } } = tryReadJson(file) ?? {};
  const host = context.Endpoints?.docker?.Host;
  return typeof host === 'string' ? host : undefined;
}

/**
 * Converts an address to the options of the client library. Like `docker`, accepts an address without a protocol, such as
 * 127.0.0.1:2375.
 */
function optionsFor(host: string, certificates: string | undefined): DockerOptions {
  const socket = /^(?:unix|npipe):\/\/(.+)$/.exec(host)?.[1];
  if (socket) return { socketPath: socket };
  const url = URL.parse(host.includes('://') ? host : `tcp://${host}`);
  if (!url?.hostname) throw new Error(`"${host}" is not an address of a Docker engine`);
  const tls = certificates && {
    ca: readCertificate(certificates, 'ca.pem'),
    cert: readCertificate(certificates, 'cert.pem'),
    key: readCertificate(certificates, 'key.pem'),
  };
  if (url.protocol === 'ssh:')
    return {
      protocol: 'ssh',
      host: url.hostname,
      port: url.port || 22,
      username: url.username,
      sshOptions: { agent: process.env.SSH_AUTH_SOCK },
    };
  return {
    protocol: tls || url.protocol === 'https:' ? 'https' : 'http',
    host: url.hostname.replace(/^\[|\]$/g, ''),
    port: url.port || (tls ? 2376 : 2375),
    ...tls,
  };
}

function readCertificate(folder: string, name: string): Buffer {
  const file = join(folder, name);
  if (existsSync(file)) return readFileSync(file);
  throw new Error(`Docker needs a certificate, but ${file} does not exist`);
}
