import type { Backup } from '../api';

export interface DeletedDatabase {
  name: string;
  engine: string;
  /** Since when it existed, if several databases have had its name. */
  since?: string;
  /** Whether a later database has had its name. */
  isEarlier: boolean;
  /** Newest first. */
  backups: Backup[];
}

/** Groups the successful backups whose UnitSet no longer exists, or is another database by now. */
export function findDeletedDatabases(backups: Backup[], existing: string[]): DeletedDatabase[] {
  const found = new Map<string, DeletedDatabase>();
  const orphans = backups.filter(
    ({ unitSet, phase, earlierDatabase }) => phase === 'Succeeded' && (earlierDatabase || !existing.includes(unitSet)),
  );
  for (const backup of orphans.toSorted((a, b) => Date.parse(b.created) - Date.parse(a.created))) {
    const { unitSet: name, engine, databaseSince: since, earlierDatabase: isEarlier = false } = backup;
    const key = keyOf({ name, since });
    const database = found.get(key) ?? { name, engine, since, isEarlier, backups: [] };
    database.backups.push(backup);
    found.set(key, database);
  }
  return [...found.values()];
}

export const keyOf = ({ name, since = '' }: Pick<DeletedDatabase, 'name' | 'since'>) => `${name}/${since}`;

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
