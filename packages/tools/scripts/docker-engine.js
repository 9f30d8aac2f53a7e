// Checks whether Docker responds, so that tests can be skipped. If this has changed since the last run, Turbo does not reuse the
// results of that run.
import { request } from 'node:http';

const defaultSocket = process.platform === 'win32' ? '//./pipe/docker_engine' : '/var/run/docker.sock';

const address = () => {
  const host = process.env.DOCKER_HOST;
  if (!host) return { socketPath: defaultSocket };
  const url = new URL(host);
  return url.protocol === 'unix:' ? { socketPath: url.pathname } : { hostname: url.hostname, port: url.port || 2375 };
};

/** Resolves to whether Docker responds, within two seconds. */
export const dockerAnswers = () =>
  new Promise((resolve) => {
    const ask = request({ ...address(), path: '/_ping', timeout: 2000 }, (answer) => {
      answer.resume();
      resolve(answer.statusCode === 200);
    });
    ask.once('timeout', () => ask.destroy());
    ask.once('error', () => resolve(false));
    ask.once('close', () => resolve(false));
    ask.end();
  });
