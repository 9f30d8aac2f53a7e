import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { fieldOwners } from './field-owners.ts';
import { sharedFields } from './shared-fields.ts';
import { ownWork } from './table.ts';

const tasks = {
  '03-election': 'election',
  '04-log-replication': 'replication',
  '05-kv-store': 'keyValue',
  '07-snapshots': 'snapshots',
  '08-membership': 'membership',
} as const;

const labels = { 'README.md': '**What this stage may change.**', 'README.ja.md': '**このステージが変更できるもの。**' };

describe.each(Object.entries(tasks))('%s', (folder, slot) => {
  const owned = Object.entries(fieldOwners).filter(([field, owners]) => field in sharedFields && owners[slot]);
  const fieldsOf = (handlers: unknown) => owned.flatMap(([field, owners]) => (owners[slot] === handlers ? field : []));
  const limited = [...new Set(owned.map(([, owners]) => owners[slot]))].filter((handlers) => handlers !== 'all');

  test.each(Object.entries(labels))('%s states the row of the stage', (file, label) => {
    const task = readFileSync(new URL(`../../../../../../exercises/${folder}/${file}`, import.meta.url), 'utf8');
    const line = task.split('\n').find((each) => each.startsWith(label)) ?? '';
    const names = [...line.matchAll(/`(?:state\.)?(.+?)`/g)].map(([, name]) => name);
    expect(names).toEqual([
      ...fieldsOf('all'),
      ...limited.flatMap((handlers) => [handlers, fieldsOf(handlers)].flat()),
      ...ownWork[slot].messages,
    ]);
  });
});
