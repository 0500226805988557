import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useNavigate } from 'react-router';
import { listBackups, listProjectBackups, listUnitSets, restore } from '../api';
import { NO_BACKUPS, usePointInTime } from '../database/backups/usePointInTime';
import { useOmissions } from '../shared/useOmissions';
import { ActionButton } from '../shared/ActionButton';
import { ChangeDialog } from '../shared/ChangeDialog';
import { DataTable } from '../shared/DataTable';
import { EngineName } from '../shared/EngineName';
import { CheckField, SelectField, TextField } from '../shared/Field';
import { buildFilter } from '../shared/filter';
import { optional, useForm } from '../shared/form';
import { useFormat } from '../shared/format';
import { keys } from '../shared/keys';
import { databasePath } from '../shared/paths';
import { useApi } from '../shared/queries';
import { QueryState } from '../shared/QueryState';
import { Section } from '../shared/Section';
import { Time } from '../shared/Time';
import type { ProjectSectionProps } from './BackupStores';
import { findDeletedDatabases, keyOf, readAllPages, type DeletedDatabase } from './orphans';
import { lastRestorable, latestStateAfter } from '../shared/namesakes';

// Neither can be the name of a Backup.
const LATEST = '';
const POINT_IN_TIME = '@';

function RestoreDialog({
  path,
  database,
  onClose,
}: Pick<ProjectSectionProps, 'path'> & { database: DeletedDatabase; onClose: () => void }) {
  const { t } = useTranslation();
  const format = useFormat();
  const navigate = useNavigate();
  const source = { ...path, name: database.name };
  const range = useApi(keys.unitSet(source, 'restorable-range'), (signal) =>
    listBackups({ path: source, query: { limit: 1 }, signal }),
  ).data;
  const { values, bind } = useForm({
    name: `${database.name}-restored`,
    backup: LATEST,
    storageSize: '',
    continueBackups: true,
  });
  const time = usePointInTime(range ?? NO_BACKUPS);
  const omissions = useOmissions();
  const toTime = values.backup === POINT_IN_TIME;
  // The name alone could mean another database.
  const last = database.since ? lastRestorable(database.backups)?.name : undefined;
  const chosen = values.backup === LATEST ? latestStateAfter(last) : { backup: values.backup };
  const body = {
    name: values.name.trim(),
    from: database.name,
    ...(toTime ? { until: time.until } : chosen),
    omit: omissions.omit,
    storageSize: optional(values.storageSize),
    continueBackups: values.continueBackups,
  };
  const points = [
    { value: LATEST, label: t('deleted.latest') },
    ...(range?.pointInTime && !database.isEarlier ? [{ value: POINT_IN_TIME, label: t('deleted.pointInTime') }] : []),
    ...database.backups
      .filter(({ restorable }) => restorable)
      .map(({ name, created, ended }) => ({ value: name, label: `${format.time(ended ?? created)} · ${name}` })),
  ];
  return (
    <ChangeDialog
      title={t('deleted.restoreNamed', { name: database.name })}
      submitLabel={t('deleted.restore')}
      incomplete={toTime && time.error}
      request={(options) => restore({ path, body, ...options })}
      onDone={({ created }) =>
        void navigate(databasePath({ ...path, name: created?.kind === 'UnitSet' ? created.name : body.name }))
      }
      onClose={onClose}
    >
      <TextField {...bind('name')} label={t('deleted.newName')} required />
      <SelectField {...bind('backup')} label={t('deleted.point')} options={points} />
      {toTime && time.fields}
      {omissions.field}
      <TextField {...bind('storageSize')} label={t('create.storageSize')} help={t('deleted.storageHelp')} />
      <CheckField {...bind('continueBackups')} label={t('deleted.continueBackups')} />
    </ChangeDialog>
  );
}

function DatabaseName({ name, since, isEarlier }: DeletedDatabase) {
  const { t } = useTranslation();
  const format = useFormat();
  return (
    <div>
      {name}
      {since && (
        <div className="upm-subtle upm-small">
          {t(isEarlier ? 'deleted.earlierSince' : 'deleted.lastSince', { time: format.time(since) })}
        </div>
      )}
    </div>
  );
}

export function DeletedDatabases({ path, cannotOwn }: ProjectSectionProps) {
  const { t } = useTranslation();
  const format = useFormat();
  const [restoring, setRestoring] = useState<DeletedDatabase>();
  const deleted = useApi(keys.fleet('deleted', path), async (signal) => {
    const [backups, existing] = await Promise.all([
      readAllPages((cursor) => listProjectBackups({ path, query: { cursor, limit: 500 }, signal })),
      readAllPages((cursor) => listUnitSets({ query: { filter: buildFilter('', path), cursor, limit: 500 }, signal })),
    ]);
    return {
      data: {
        items: findDeletedDatabases(
          backups,
          existing.map(({ name }) => name),
        ),
      },
    };
  });
  const restoreButton = (database: DeletedDatabase) => (
    <ActionButton
      variant="link"
      size="sm"
      disabledReason={
        cannotOwn || (!database.backups.some(({ restorable }) => restorable) && t('deleted.notRestorable'))
      }
      onClick={() => setRestoring(database)}
    >
      {t('deleted.restore')}
    </ActionButton>
  );
  return (
    <Section title={t('deleted.title')} description={t('deleted.lostProject')}>
      <QueryState query={deleted} empty={<p className="upm-subtle">{t('deleted.none')}</p>}>
        {({ items }) => (
          <DataTable
            label={t('deleted.title')}
            rows={items}
            rowKey={keyOf}
            columns={[
              { title: t('common.name'), cell: (database) => <DatabaseName {...database} /> },
              { title: t('common.engine'), cell: ({ engine }) => <EngineName cluster={path.cluster} type={engine} /> },
              {
                title: t('databases.lastBackup'),
                cell: ({ backups: [latest] }) => <Time value={latest?.ended ?? latest?.created} />,
              },
              { title: t('deleted.backups'), kind: 'number', cell: ({ backups }) => backups.length },
              {
                title: t('deleted.stored'),
                kind: 'number',
                cell: ({ backups }) => format.bytes(backups.reduce((sum, { storedBytes = 0 }) => sum + storedBytes, 0)),
              },
              { title: t('common.actions'), kind: 'actions', cell: restoreButton },
            ]}
          />
        )}
      </QueryState>
      {restoring && <RestoreDialog path={path} database={restoring} onClose={() => setRestoring(undefined)} />}
    </Section>
  );
}
