import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import {
  listAccidents,
  searchAccidents,
  type Accident,
  type AccidentFilter,
  type AccidentGroup,
  type AccidentList,
  type Recovery,
} from '../../api';
import { keys } from '../../shared/keys';
import { queryClient, useApi } from '../../shared/queries';
import { useDatabase, useDenial } from '../context';
import { useWrite } from '../../shared/write';

export const keyOf = ({ target, kind, database, schema, qualifiedTable, detail }: Accident) =>
  JSON.stringify([target, kind, database, schema, qualifiedTable, detail]);

/** Whether a recovery has brought back what a statement has hit, as it was just before that. */
export const hasRecovered = ({ phase, until, database, tables, schemas }: Recovery, accident: Accident) =>
  phase === 'Succeeded' &&
  until === accident.target &&
  database === accident.database &&
  (tables.length + schemas.length === 0 ||
    tables.includes(accident.qualifiedTable) ||
    schemas.includes(accident.schema));

/** The statements that belong together, the oldest first, and what they have hit. */
export interface WholeAccident extends Omit<AccidentGroup, 'statements'> {
  statements: [Accident, ...Accident[]];
  /** False if the list may lack some of its statements. */
  isComplete: boolean;
}

const toWholeAccidents = ({ groups, items, incomplete }: AccidentList, filter: AccidentFilter): WholeAccident[] =>
  groups.flatMap((group) => {
    const [first, ...others] = group.statements.flatMap((index) => items[index] ?? []);
    return first ? { ...group, statements: [first, ...others], isComplete: !incomplete && !filter.table } : [];
  });

function objectOf({ kind, database, schema, qualifiedTable, detail }: Accident) {
  if (kind === 'DROP_DATABASE') return database;
  if (kind === 'DROP_SCHEMA') return schema;
  if (kind === 'RESTORE_POINT') return detail;
  return qualifiedTable && detail ? `${qualifiedTable} (${detail})` : qualifiedTable;
}

const statementOf = ({ kind, detail }: Accident) => (kind === 'DROP_DATABASE' && detail) || kind.replace('_', ' ');

/** Returns an accident in the words of its statement, such as "DROP TABLE public.items". */
export function useAccidentText() {
  const { t } = useTranslation('database');
  return (accident: Accident) =>
    accident.kind === 'RESTORE_POINT'
      ? t('recovery.point.named', { name: accident.detail })
      : `${statementOf(accident)} ${objectOf(accident) || t(accident.kind === 'DROP_DEFINITION' ? 'recovery.definitions' : 'recovery.unknownName')}`;
}

/** Names a whole accident after its first statement. */
export function useWholeAccidentText() {
  const { t } = useTranslation('database');
  const describe = useAccidentText();
  return ({ statements: [first, ...others] }: WholeAccident) =>
    others.length > 0 ? t('recovery.andMore', { statement: describe(first), number: others.length }) : describe(first);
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
  const start = useWrite({
    send: (body: AccidentFilter) => searchAccidents({ path, body }),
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
    wholeAccidents: enabled && data ? toWholeAccidents(data, filter) : [],
    error: start.error ?? error,
    searching: start.isPending || Boolean(data?.searching),
    denial,
    repeat: () => setFilter({ ...filter }),
    /** Each call starts a search, also with an equal filter. */
    run: (next: AccidentFilter) => setFilter({ ...next }),
  };
}

export type AccidentSearch = ReturnType<typeof useAccidentSearch>;
