import { keepPreviousData } from '@tanstack/react-query';
import { createUnitSet, type NewUnitSet } from '../api';
import { useApi } from '../shared/queries';
import { useSettled } from '../shared/useSettled';

/** Plans the request whenever the user pauses typing. `isCurrent` says whether the answer is for the current input. */
export function useDryRun(path: { cluster: string; project: string }, body: NewUnitSet | undefined) {
  const { settled: sent, isSettled } = useSettled({ path, body });
  const query = useApi(
    ['dry-run', sent],
    (signal) => createUnitSet({ path: sent.path, body: sent.body!, query: { dryRun: true }, signal }),
    {
      enabled: Boolean(sent.body),
      placeholderData: keepPreviousData,
      gcTime: 0,
      // The runtime needs a moment to create the namespace of a new project.
      refetchInterval: ({ state }) => state.error?.status === 404 && 2000,
    },
  );
  return { query, isCurrent: Boolean(body) && isSettled && !query.isFetching };
}
