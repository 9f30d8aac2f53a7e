import type Docker from 'dockerode';
import { expect, test } from 'vitest';
import { ensureImage } from './image.ts';

test.each(['', 'docker.io/library/', 'localhost/'])(
  'a build removes only older versions, with tags like "%sNAME"',
  async (prefix) => {
    const tags = [`${prefix}sandbox:old`, `${prefix}my-sandbox:old`, 'registry.example/sandbox:old'];
    const removed: string[] = [];
    const engine = {
      getImage: (name: string) => ({
        inspect: async () => name === 'node:24-slim' || Promise.reject({ statusCode: 404 }),
        remove: async () => removed.push(name),
      }),
      buildImage: async (_: unknown, { t }: { t: string }) => tags.push(prefix + t),
      listImages: async () => tags.map((tag) => ({ RepoTags: [tag] })),
      modem: { followProgress: (_: unknown, done: (error: null, all: object[]) => void) => done(null, []) },
    } as unknown as Docker;
    await ensureImage(engine, { name: 'sandbox', contents: [], dockerfile: '' }, 'grade', () => {});
    expect(removed).toEqual([`${prefix}sandbox:old`]);
  },
);
