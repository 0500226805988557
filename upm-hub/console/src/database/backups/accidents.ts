import { useMutation } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { listAccidents, searchAccidents, type Accident, type AccidentFilter } from '../../api';
import { keys } from '../../shared/keys';
import { queryClient, useApi } from '../../shared/queries';
import { useDatabase, useDenial } from '../context';

export const keyOf = ({ target, kind, database, qualifiedTable }: Accident) =>
  JSON.stringify([target, kind, database, qualifiedTable]);

/** Returns an accident in the words of its statement, such as "DROP TABLE public.items". */
export function useAccidentText() {
  const { t } = useTranslation('database');
  return ({ kind, database, qualifiedTable }: Accident) =>
    `${kind.replace('_', ' ')} ${(kind === 'DROP_DATABASE' ? database : qualifiedTable) || t('recovery.unknownName')}`;
}

/** Reads the latest search. It also starts one if the user may, because the accident is usually seconds old. */
export function useAccidentSearch(enabled: boolean) {
  const { path } = useDatabase();
  const denial = useDenial('operate');
  const [filter, setFilter] = useState<AccidentFilter>({});
  const { data, error } = useApi(
    keys.unitSet(path, 'accidents', filter),
    (signal) => listAccidents({ path, query: filter, signal }),
    { enabled, refetchInterval: ({ state }) => (state.data?.searching ? 2000 : false) },
  );
  const start = useMutation({
    mutationFn: (body: AccidentFilter) => searchAccidents({ path, body }),
    onSuccess: async ({ data }, body) => {
      const queryKey = keys.unitSet(path, 'accidents', body);
      // A read that began before the search would hide that it is running.
      await queryClient.cancelQueries({ queryKey, exact: true });
      queryClient.setQueryData(queryKey, data);
    },
  });
  const { mutate } = start;
  const maySearch = enabled && !denial;
  useEffect(() => {
    if (maySearch) mutate(filter);
  }, [maySearch, mutate, filter]);
  return {
    result: data,
    accidents: (enabled && data?.items) || [],
    error: start.error ?? error,
    searching: start.isPending || Boolean(data?.searching),
    denial,
    /** Each call starts a search, also with an equal filter. */
    run: (next: AccidentFilter) => setFilter({ ...next }),
  };
}

export type AccidentSearch = ReturnType<typeof useAccidentSearch>;
