import { expect, test } from 'vitest';
import type { Backup } from '../api';
import { findDeletedDatabases, readAllPages } from './orphans';

const backup = (unitSet: string, day: number, phase: Backup['phase'] = 'Succeeded'): Backup => ({
  name: `${unitSet}-${day}`,
  unitSet,
  engine: 'demo',
  action: 'copy',
  content: 'full',
  phase,
  message: '',
  created: `2030-01-0${day}T00:00:00Z`,
  scheduled: true,
  restorable: true,
});

test('a deleted database has its successful backups, newest first', () => {
  const backups = [backup('old', 1), backup('live', 2), backup('old', 3), backup('old', 4, 'Failed')];
  expect(findDeletedDatabases(backups, ['live'])).toEqual([
    { name: 'old', engine: 'demo', isEarlier: false, backups: [backup('old', 3), backup('old', 1)] },
  ]);
});

test('each earlier database is listed, although its name is in use', () => {
  const [first, second, running] = [1, 2, 3].map((day) => ({
    ...backup('live', day),
    earlierDatabase: day < 3,
    databaseSince: `2030-01-0${day}T00:00:00Z`,
  }));
  const found = findDeletedDatabases([first!, second!, running!], ['live']);
  expect(found.map(({ backups }) => backups)).toEqual([[second], [first]]);
});

test('all pages are read', async () => {
  const items = await readAllPages((cursor) =>
    Promise.resolve({ data: cursor ? { items: [3] } : { items: [1, 2], nextCursor: 'next' } }),
  );
  expect(items).toEqual([1, 2, 3]);
});
