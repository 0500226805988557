import { createContext, use } from 'react';
import { useTranslation } from 'react-i18next';
import { listOperations, type Permission, type UnitSetDetail, type UnitStatus } from '../api';
import type { Values } from '../forms/schema';
import { keys, type UnitSetRef } from '../shared/keys';
import { useApi, useEngine } from '../shared/queries';

export type CloneChange = 'refresh' | 'expiry' | 'unshare' | 'delete';

/** The dialogs that several tabs open. */
export type PageDialog =
  { kind: 'operation'; operation: string; values?: Values } | { kind: 'manifest' | 'spec' | 'delete' };

interface Database {
  path: UnitSetRef;
  detail: UnitSetDetail;
  open: (dialog: PageDialog) => void;
  /** Opens a dialog of the clone that this database is. */
  openClone: (change: CloneChange) => void;
}

export const DatabaseContext = createContext<Database | undefined>(undefined);

export function useDatabase(): Database {
  const database = use(DatabaseContext);
  if (!database) throw new Error('This component needs a DatabasePage around it.');
  return database;
}

/** Returns why the user cannot make a change that needs this permission, or false if they can. */
export function useDenial(permission: Permission): string | false {
  const { t } = useTranslation('database');
  const { detail } = useDatabase();
  if (detail.row.stale) return t('denied.stale');
  if (detail.staging) return t('denied.staging');
  if (detail.copyOf && permission !== 'operate') return t('denied.copy', { name: detail.copyOf });
  return !detail.permissions.includes(permission) && t(`denied.${permission}`);
}

export function useOwnEngine() {
  const { path, detail } = useDatabase();
  return useEngine(path.cluster, detail.row.engine, detail.pluginVersion);
}

export function useOperations() {
  const { path } = useDatabase();
  return useApi(keys.unitSet(path, 'operations'), (signal) => listOperations({ path, signal }));
}

/** Returns the units with the primary first. */
export function primaryFirst({ status, row }: UnitSetDetail): UnitStatus[] {
  return status.units.toSorted((a, b) => Number(b.name === row.primary) - Number(a.name === row.primary));
}

/** Such a database has no topology to draw. */
export const hasOneUnit = ({ status }: UnitSetDetail) => status.units.length === 1 && !status.proxy;

/** Not being ready is only alarming if the database is neither changing nor stopped. */
export function useReadinessTone(ready: boolean): 'green' | 'grey' | 'red' {
  const { health } = useDatabase().detail.row;
  if (ready) return 'green';
  return health === 'down' || health === 'degraded' || health === 'warning' ? 'red' : 'grey';
}
