import { useQueries } from '@tanstack/react-query';
import { listLoad, type Load, type LoadList, type UnitSetRow, type Usage } from '../api';
import type { UnitSetRef } from './keys';

export type Resource = 'cpu' | 'memory' | 'connections' | 'storage';
export type KnownLoad = Partial<Load>;

/** With the longest names, a URL still stays below the 8 KiB that proxies allow. */
const SETS_PER_REQUEST = 25;
const REFRESH_MILLIS = 30_000;
const PENDING_MILLIS = 3000;

const nameOf = ({ cluster, project, name }: UnitSetRef) => `${cluster}/${project}/${name}`;

/** Reads the load of these databases while the tab is visible. Returns undefined for one that is stopped. */
export function useLoad(rows: UnitSetRow[]): (row: UnitSetRow) => KnownLoad | undefined {
  const names = rows
    .filter((row) => !row.stale && row.health !== 'stopped')
    .map(nameOf)
    .sort();
  const results = useQueries({
    queries: Array.from({ length: Math.ceil(names.length / SETS_PER_REQUEST) }, (_, index) => {
      const unitSets = names.slice(index * SETS_PER_REQUEST, (index + 1) * SETS_PER_REQUEST).join();
      return {
        queryKey: ['load', unitSets],
        queryFn: async ({ signal }: { signal: AbortSignal }) => (await listLoad({ query: { unitSets }, signal })).data,
        refetchInterval: ({ state }: { state: { data?: LoadList } }) =>
          state.data?.items.some(({ pending }) => pending) ? PENDING_MILLIS : REFRESH_MILLIS,
        gcTime: REFRESH_MILLIS,
      };
    }),
  });
  return (row) => {
    if (row.health === 'stopped') return undefined;
    const result = results[Math.floor(names.indexOf(nameOf(row)) / SETS_PER_REQUEST)];
    // After a failure, the previous figures would look current.
    if (!result || result.error) return { message: result?.error.message };
    return result.data?.items.find((item) => nameOf(item) === nameOf(row)) ?? { pending: result.isPending };
  };
}

/** A file system that is far larger than its PVC has other data too, as a directory on a node's disk does. */
export const isSharedDisk = ({ limit = 0, request = Infinity }: Usage) => limit > 1.5 * request;
