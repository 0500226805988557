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
import { databasePath } from '../shared/paths';
import { Time } from '../shared/Time';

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
  const lastBackup = (row: UnitSetRow) =>
    row.lastBackup ? (
      <Time value={row.lastBackup} />
    ) : (
      <span className="upm-subtle">
        {row.backupScheduled ? t('databases.noBackupYet') : t('databases.notScheduled')}
      </span>
    );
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
            <Link className="upm-nowrap" to={databasePath(row)}>
              {row.name}
            </Link>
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
              {modeName(row.mode)}
            </EngineName>
          ),
        },
        { title: t('common.version'), sortKey: by('version'), cell: (row) => row.version },
        {
          title: t('databases.primary'),
          cell: (row) => (
            <span className="upm-nowrap">{row.state === 'Standby' ? t('databases.standby') : row.primary || NONE}</span>
          ),
        },
        {
          title: t('databases.ready'),
          sortKey: by('units'),
          kind: 'number',
          cell: (row) => `${row.readyUnits} / ${row.units}`,
        },
        {
          title: t('databases.storage'),
          sortKey: by('storageSize'),
          kind: 'number',
          cell: (row) => row.storageSize ?? NONE,
        },
        { title: t('databases.lastBackup'), sortKey: by('lastBackup'), cell: lastBackup },
      ]}
    />
  );
}
