/** Handles errors of the Docker engine. */

import { t } from '@weekend/messages/t';
import { UserError } from '@weekend/workshop/errors';

/** An error of the engine, as the client library throws it. */
export interface EngineError extends Error {
  statusCode?: number;
  json?: { message?: string };
}

/** Handles an error in a `catch`. Returns `undefined` if the object does not exist, and throws all other errors again. */
export function ignoreNotFound(error: EngineError): undefined {
  if (error.statusCode !== 404) throw error;
  return undefined;
}

/**
 * Returns a handler for a `catch` that converts an error of the engine to a `UserError`, for example if a network has no free
 * address.
 */
export const toDockerError =
  (attempt: string) =>
  (error: EngineError): never => {
    if (!(error instanceof DockerOperationFailed) && error.statusCode === undefined) throw error;
    const words = (error.json?.message ?? error.message).trim();
    // Rootless Docker cannot load the kernel module that separates the containers of a network.
    const needsModule = /br_netfilter|bridge-nf-call|restrict inter-container/.test(words);
    throw new UserError(t(needsModule ? 'engine-needs-netfilter' : 'engine-says', { attempt, words }));
  };

/** Thrown if a build or import started successfully but failed later. */
export class DockerOperationFailed extends Error {
  override name = 'DockerOperationFailed';
}

/** Thrown if the engine has not responded in time. */
export class EngineTimeout extends UserError {}

export function ignoreTimeout(error: unknown): undefined {
  if (!(error instanceof EngineTimeout)) throw error;
  return undefined;
}
