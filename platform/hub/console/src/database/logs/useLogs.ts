import { useQueries, type QueryFunctionContext } from '@tanstack/react-query';
import { getLogs } from '../../api';
import { keys, type UnitSetRef } from '../../shared/keys';
import { appendLines, MAX_LINES, mergeLines, type Line } from './logBuffer';

const POLL_MILLIS = 2000;

interface Selection {
  units: string[];
  source: string;
  previous: boolean;
  tail: number;
  follow: boolean;
}

/** Reads the units' logs. Following polls for what is newer than the last line, because streams would use up the browser's connections. */
export function useLogs(path: UnitSetRef, { units, source, previous, tail, follow }: Selection) {
  return useQueries({
    queries: units.map((unit) => ({
      queryKey: keys.telemetry(path, 'logs', unit, source, previous, tail),
      queryFn: async ({ client, queryKey, signal }: QueryFunctionContext) => {
        const known = client.getQueryData<Line[]>(queryKey) ?? [];
        const since = known.at(-1)?.time;
        const query = { source, previous, since, tail: since ? MAX_LINES : tail };
        return appendLines(known, unit, (await getLogs({ path: { ...path, unit }, query, signal })).data.items);
      },
      // More units are asked less often, which keeps a tab well below the hub's rate limit.
      refetchInterval: follow && !previous && POLL_MILLIS * Math.ceil(units.length / 3),
      structuralSharing: false,
      gcTime: 0,
    })),
    combine,
  });
}

function combine(results: { data?: Line[]; error: Error | null; isPending: boolean }[]) {
  return {
    lines: mergeLines(results.map(({ data }) => data ?? [])),
    errors: results.map(({ error }) => error?.message),
    isPending: results.some(({ isPending }) => isPending),
  };
}
