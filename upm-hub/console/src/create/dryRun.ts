import { keepPreviousData } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { createUnitSet, type NewUnitSet } from '../api';
import { useApi } from '../shared/queries';

const TYPING_PAUSE_MILLIS = 400;

/** Plans the request whenever the user pauses typing. `isCurrent` says whether the answer is for the current input. */
export function useDryRun(path: { cluster: string; project: string }, body: NewUnitSet | undefined) {
  const input = JSON.stringify({ path, body });
  const [settled, setSettled] = useState(input);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(input), TYPING_PAUSE_MILLIS);
    return () => clearTimeout(timer);
  }, [input]);
  const sent = JSON.parse(settled) as { path: typeof path; body?: NewUnitSet };
  const query = useApi(
    ['dry-run', settled],
    (signal) => createUnitSet({ path: sent.path, body: sent.body!, query: { dryRun: true }, signal }),
    {
      enabled: Boolean(sent.body),
      placeholderData: keepPreviousData,
      gcTime: 0,
      // The runtime needs a moment to create the namespace of a new project.
      refetchInterval: ({ state }) => state.error?.status === 404 && 2000,
    },
  );
  return { query, isCurrent: Boolean(body) && settled === input && !query.isFetching };
}
