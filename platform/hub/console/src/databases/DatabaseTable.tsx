import { useTranslation } from 'react-i18next';
import { useModeName } from '../shared/modes';
import { Link } from 'react-router';
import type { UnitSetRow } from '../api';
import { LastSeen } from '../shared/ClusterChoice';
import { useHasManyClusters } from '../shared/clusters';
import { DataTable } from '../shared/DataTable';
import { EngineName } from '../shared/EngineName';
import { NONE } from '../shared/format';
import { HealthLabel } from '../shared/HealthLabel';
import { useLoad, type Resource } from '../shared/load';
import { databasePath } from '../shared/paths';
import { useEngines } from '../shared/queries';
import { Time } from '../shared/Time';
import { UsageMeter } from '../shared/UsageMeter';

interface Props {
  rows: UnitSetRow[];
  sort?: string;
  onSort?: (sort: string) => void;
}

export function DatabaseTable({ rows, sort, onSort }: Props) {
  const { t } = useTranslation();
  const modeName = useModeName();
  const manyClusters = useHasManyClusters();
  const by = (key: string) => onSort && key;
  const loadOf = useLoad(rows);
  const meter = (resource: Resource, row: UnitSetRow) => <UsageMeter load={loadOf(row)} resource={resource} />;
  return (
    <DataTable
      label={t('nav.databases')}
      {...{ rows, sort, onSort }}
      rowKey={databasePath}
      isMuted={(row) => row.stale}
      columns={[
        {
          title: t('common.name'),
          sortKey: by('name'),
          cell: (row) => (
            <>
              <Link className="upm-nowrap" to={databasePath(row)}>
                {row.name}
              </Link>
              {row.cloned && <div className="upm-subtle upm-small">{t('databases.clone')}</div>}
            </>
          ),
        },
        {
          title: t('databases.health'),
          sortKey: by('health'),
          cell: (row) => (
            <div title={row.message}>
              <HealthLabel health={row.health} stale={row.stale} />
              {row.stale && <LastSeen cluster={row.cluster} />}
            </div>
          ),
        },
        { title: t('common.project'), sortKey: by('project'), cell: (row) => row.project },
        manyClusters && { title: t('common.cluster'), sortKey: by('cluster'), cell: (row) => row.cluster },
        {
          title: t('common.engine'),
          sortKey: by('engine'),
          cell: (row) => (
            <EngineName cluster={row.cluster} type={row.engine}>
              {modeName(row.mode, row.units)}
            </EngineName>
          ),
        },
        { title: t('common.version'), sortKey: by('version'), cell: (row) => row.version },
        {
          title: t('databases.ready'),
          sortKey: by('units'),
          cell: (row) => (
            <>
              {row.readyUnits} / {row.units}
              <div className="upm-subtle upm-small" title={t('databases.primary')}>
                {row.state === 'Standby' ? t('databases.standby') : row.primary}
              </div>
            </>
          ),
        },
        { title: t('load.cpu'), cell: (row) => meter('cpu', row) },
        { title: t('load.connections'), cell: (row) => meter('connections', row) },
        {
          title: t('databases.storage'),
          sortKey: by('storageSize'),
          cell: (row) =>
            row.storageSize ? (
              <>
                {meter('storage', row)}
                {!loadOf(row)?.storage && (
                  <div className="upm-subtle upm-small">{t('load.of', { amount: row.storageSize })}</div>
                )}
              </>
            ) : (
              NONE
            ),
        },
        { title: t('databases.lastBackup'), sortKey: by('lastBackup'), cell: (row) => <LastBackup row={row} /> },
      ]}
    />
  );
}

function LastBackup({ row }: { row: UnitSetRow }) {
  const { t } = useTranslation();
  const engine = useEngines(row.cluster).data?.items.find(({ type }) => type === row.engine);
  if (row.lastBackup) return <Time value={row.lastBackup} />;
  if (row.cloned && !row.backupScheduled) return NONE;
  const unsupported = engine?.actions.every(({ purpose }) => purpose !== 'backup');
  const withoutSchedule = unsupported ? t('databases.noBackups') : t('databases.notScheduled');
  return <span className="upm-subtle">{row.backupScheduled ? t('databases.noBackupYet') : withoutSchedule}</span>;
}
