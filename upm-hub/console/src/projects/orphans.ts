import type { Backup } from '../api';

export interface DeletedDatabase {
  name: string;
  engine: string;
  /** Newest first. */
  backups: Backup[];
}

/** Groups the successful backups whose UnitSet no longer exists. */
export function findDeletedDatabases(backups: Backup[], existing: string[]): DeletedDatabase[] {
  const byName = new Map<string, DeletedDatabase>();
  const orphans = backups.filter(({ unitSet, phase }) => phase === 'Succeeded' && !existing.includes(unitSet));
  for (const backup of orphans.toSorted((a, b) => Date.parse(b.created) - Date.parse(a.created))) {
    const database = byName.get(backup.unitSet) ?? { name: backup.unitSet, engine: backup.engine, backups: [] };
    database.backups.push(backup);
    byName.set(backup.unitSet, database);
  }
  return [...byName.values()];
}

export async function readAllPages<T>(
  readPage: (cursor?: string) => Promise<{ data: { items: T[]; nextCursor?: string } }>,
): Promise<T[]> {
  const items: T[] = [];
  let cursor: string | undefined;
  do {
    const { data } = await readPage(cursor);
    items.push(...data.items);
    cursor = data.nextCursor;
  } while (cursor);
  return items;
}
