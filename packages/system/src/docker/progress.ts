/** Waits for Docker operations that report their progress, such as a build or an import. */
import type Docker from 'dockerode';
import { DockerOperationFailed } from './errors.ts';

interface Report {
  errorDetail?: { message?: string };
  /** Deprecated since version 1.48 of the Engine API. */
  error?: string;
}

/** Waits until the operation ends. Throws Docker's error message if it failed. */
export async function waitForDocker(docker: Docker, stream: NodeJS.ReadableStream): Promise<void> {
  const reports = await new Promise<Report[]>((resolve, reject) => {
    docker.modem.followProgress(stream, (error, all) => (error ? reject(error) : resolve(all)));
  });
  const failed = reports.find(({ errorDetail, error }) => errorDetail ?? error);
  if (failed) throw new DockerOperationFailed(failed.errorDetail?.message ?? failed.error);
}
