import { Button, Label } from '@patternfly/react-core';
import ArchiveIcon from '@patternfly/react-icons/dist/esm/icons/archive-icon';
import { useState, type ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { discardBackup, listBackups, listBackupSchedules, type Backup, type BackupList } from '../../api';
import { labelOf } from '../../forms/schema';
import { ActionButton } from '../../shared/ActionButton';
import { ChangeDialog } from '../../shared/ChangeDialog';
import { CopyButton } from '../../shared/CommandLine';
import { DataTable } from '../../shared/DataTable';
import { NONE, useFormat } from '../../shared/format';
import { keys } from '../../shared/keys';
import { LinkButton } from '../../shared/LinkButton';
import { databasePath } from '../../shared/paths';
import { useApi } from '../../shared/queries';
import { Empty, ProblemAlert, QueryState } from '../../shared/QueryState';
import { Section } from '../../shared/Section';
import { Time } from '../../shared/Time';
import { useDatabase, useDenial } from '../context';
import { Duration, PhaseLabel } from '../controls';
import { RemedyButton } from '../RemedyButton';
import { useAccidentSearch, type WholeAccident } from './accidents';
import { AccidentSection } from './AccidentSection';
import { BackupDialog } from './BackupDialog';
import { firstWholeSecond } from './pointInTime';
import { RecoverDialog } from './RecoverDialog';
import { RecoverySection } from './RecoverySection';
import { useRecoveries } from './useRecoveries';
import { useRecoveryEnd } from './useRecoveryEnd';
import { RestoreDialog } from './RestoreDialog';
import { ScheduleSection } from './ScheduleSection';
import './backups.css';
import { Message } from '../../shared/Message';

type OpenDialog =
  | { kind: 'backup' }
  | { kind: 'restore' | 'recover'; backup?: Backup; accident?: WholeAccident }
  | { kind: 'discard'; backup: Backup };

function useBackups(cursor?: string) {
  const { path } = useDatabase();
  return useApi(keys.unitSet(path, 'backups', cursor), (signal) => listBackups({ path, query: { cursor }, signal }));
}

export default function BackupsTab() {
  const { t } = useTranslation('database');
  const { path, detail } = useDatabase();
  const schedules = useApi(keys.unitSet(path, 'backup-schedules'), (signal) => listBackupSchedules({ path, signal }));
  const [dialog, setDialog] = useState<OpenDialog>();
  const notOperator = useDenial('operate');
  const notOwner = useDenial('own');
  const { data: recoveries, error } = useRecoveries();
  const canRecover = recoveries !== undefined && !recoveries.obstacle;
  const search = useAccidentSearch(canRecover);
  const close = () => setDialog(undefined);
  const content = (list: BackupList) => (
    <>
      <Figures list={list} />
      {list.pointInTime && <ProblemAlert error={error} />}
      {recoveries && <RecoverySection recoveries={recoveries.items} list={list} accidents={search.accidents} />}
      {canRecover && <AccidentSection list={list} search={search} onOpen={setDialog} />}
      {recoveries?.obstacle && (recoveries.supported || list.pointInTime) && (
        <Section title={t('recovery.title')}>
          <p className="upm-subtle upm-message">
            <Message text={recoveries.obstacle} />
          </p>
          {detail.status.subject.stopped === 'Hibernated' && <RemedyButton remedy={{ operation: 'start' }} />}
        </Section>
      )}
      <ScheduleSection query={schedules} actions={list.actions} />
      <Section
        title={t('tab.backups')}
        actions={
          <>
            <ActionButton disabledReason={notOperator} onClick={() => setDialog({ kind: 'backup' })}>
              {t('backups.now')}
            </ActionButton>
            <ActionButton
              variant="secondary"
              disabledReason={notOwner || (!canRestore(list) && t('backups.nothingToRestore'))}
              onClick={() => setDialog({ kind: 'restore' })}
            >
              {t('restore.open')}
            </ActionButton>
          </>
        }
      >
        <BackupTable onOpen={setDialog} />
      </Section>

      {dialog?.kind === 'backup' && <BackupDialog actions={list.actions} schedules={schedules.data} onClose={close} />}
      {dialog?.kind === 'restore' && (
        <RestoreDialog
          list={list}
          backup={dialog.backup}
          accidents={search.accidents}
          accident={dialog.accident?.statements[0]}
          scheduled={Boolean(schedules.data?.policy)}
          onClose={close}
        />
      )}
      {dialog?.kind === 'recover' && (
        <RecoverDialog
          list={list}
          accident={dialog.accident}
          hasSchemas={search.accidents.some(({ schema }) => schema)}
          onClose={close}
        />
      )}
      {dialog?.kind === 'discard' && (
        <ChangeDialog
          title={t('backups.discardTitle', { name: dialog.backup.name })}
          submitLabel={t('common.delete')}
          danger
          request={(options) => discardBackup({ path: { ...path, id: dialog.backup.name }, ...options })}
          onClose={close}
        />
      )}
    </>
  );
  return (
    <QueryState
      query={useBackups()}
      isEmpty={({ actions, items }) => actions.length === 0 && items.length === 0}
      empty={
        <Empty
          title={t('backups.unsupported')}
          icon={ArchiveIcon}
          action={
            <LinkButton variant="secondary" to={databasePath(path, 'operations')}>
              {t('backups.toOperations')}
            </LinkButton>
          }
        >
          {t('backups.unsupportedHelp')}
        </Empty>
      }
    >
      {content}
    </QueryState>
  );
}

/** Older pages may have a restorable backup that the first one lacks. */
const canRestore = (list: BackupList) =>
  list.items.some((backup) => backup.restorable) || list.nextCursor !== undefined;

function Figures({ list }: { list: BackupList }) {
  const { t } = useTranslation('database');
  const { row } = useDatabase().detail;
  const lastListed = list.items.find((backup) => backup.phase === 'Succeeded');
  const last = lastListed?.earlierDatabase ? undefined : (row.lastBackup ?? lastListed?.ended);
  const end = useRecoveryEnd(list, useFormat().time);
  const figure = (title: string, value: ReactNode, note: ReactNode) => (
    <div className="upm-card">
      <dt>{title}</dt>
      <dd className="upm-db-figure">{value}</dd>
      <dd className="upm-subtle upm-small">{note}</dd>
    </div>
  );
  const exact = (time: string) => <Time value={time} absolute />;
  return (
    <dl className="upm-db-figures">
      {figure(t('backups.last'), last ? <Time value={last} /> : t('backups.noneYet'), last && exact(last))}
      {figure(
        t('backups.lastVerified'),
        list.lastVerified ? <Time value={list.lastVerified} /> : t('backups.noneYet'),
        list.lastVerified ? exact(list.lastVerified) : t('backups.verifyHelp'),
      )}
      {list.pointInTime && list.restorableFrom
        ? figure(
            t('backups.range'),
            <>
              <Time value={list.restorableFrom} /> –{' '}
              {list.restorableUntil && !list.endUnknown ? <Time value={list.restorableUntil} /> : end.text}
            </>,
            <>
              {exact(firstWholeSecond(list.restorableFrom))} – {end.text}
              {end.note && <div>{end.note}</div>}
              {list.gaps?.map((gap) => (
                <div key={gap.from}>
                  {t('backups.gap')} {exact(gap.from)} – {exact(gap.until)}
                </div>
              ))}
              {list.archivingFails && (
                <div>
                  <strong>{t('backups.archivingFails')}</strong>
                </div>
              )}
            </>,
          )
        : figure(t('backups.range'), t('backups.noRange'), t('backups.noRangeHelp'))}
    </dl>
  );
}

function BackupTable({ onOpen }: { onOpen: (dialog: OpenDialog) => void }) {
  const { t } = useTranslation('database');
  const format = useFormat();
  const [cursors, setCursors] = useState<string[]>([]);
  const query = useBackups(cursors.at(-1));
  const nextCursor = query.data?.nextCursor;
  const notOperator = useDenial('operate');
  const notOwner = useDenial('own');
  const actions = (backup: Backup) => (
    <>
      {backup.restorable && (
        <ActionButton
          variant="link"
          size="sm"
          aria-label={t('backups.restoreOf', backup)}
          disabledReason={notOwner}
          onClick={() => onOpen({ kind: 'restore', backup })}
        >
          {t('restore.submit')}
        </ActionButton>
      )}
      <ActionButton
        variant="link"
        size="sm"
        aria-label={t('deleteOf', { name: backup.name })}
        disabledReason={notOperator || (backup.phase === 'Discarding' && t('phase.Discarding'))}
        onClick={() => onOpen({ kind: 'discard', backup })}
      >
        {t('common.delete')}
      </ActionButton>
    </>
  );
  return (
    <>
      <QueryState
        query={query}
        empty={
          <Empty title={t('backups.none')} icon={ArchiveIcon}>
            {t('backups.noneHelp')}
          </Empty>
        }
      >
        {({ items }) => (
          <DataTable
            label={t('tab.backups')}
            rows={items}
            rowKey={(backup) => backup.name}
            columns={[
              { title: t('common.name'), cell: (backup) => <BackupName backup={backup} /> },
              { title: t('column.status'), cell: (backup) => <BackupState backup={backup} /> },
              {
                title: t('column.content'),
                cell: (backup) => <span className="upm-nowrap">{t(`backups.content.${backup.content}`)}</span>,
              },
              {
                title: t('column.time'),
                cell: ({ created, ended = created }) => (
                  <>
                    <Time value={ended} />
                    <div className="upm-subtle upm-small">
                      <Time value={ended} absolute />
                    </div>
                  </>
                ),
              },
              {
                title: t('column.duration'),
                kind: 'number',
                cell: (backup) => <Duration {...backup} />,
              },
              {
                title: t('column.size'),
                kind: 'number',
                cell: ({ storedBytes }) => (storedBytes === undefined ? NONE : format.bytes(storedBytes)),
              },
              { title: t('common.actions'), kind: 'actions', cell: actions },
            ]}
          />
        )}
      </QueryState>
      {(cursors.length > 0 || nextCursor) && (
        <div className="upm-row">
          <Button
            variant="secondary"
            size="sm"
            isAriaDisabled={cursors.length === 0}
            onClick={() => setCursors(cursors.slice(0, -1))}
          >
            {t('backups.newer')}
          </Button>
          <Button
            variant="secondary"
            size="sm"
            isAriaDisabled={!nextCursor}
            onClick={() => nextCursor && setCursors([...cursors, nextCursor])}
          >
            {t('backups.older')}
          </Button>
        </div>
      )}
    </>
  );
}

function BackupName({ backup }: { backup: Backup }) {
  const { t } = useTranslation('database');
  return (
    <div title={backup.location}>
      <div className="upm-nowrap">
        {backup.name}
        {backup.location && (
          <CopyButton text={backup.location} label={t('backups.locationOf', { name: backup.name })} />
        )}
      </div>
      <div className="upm-subtle upm-small">
        {labelOf(backup.action)} · {t(backup.scheduled ? 'backups.scheduled' : 'backups.manual')}
      </div>
      {backup.earlierDatabase && <strong className="upm-small">{t('backups.earlierDatabase')}</strong>}
    </div>
  );
}

function BackupState({ backup }: { backup: Backup }) {
  const { t } = useTranslation('database');
  const { phase, verified, message } = backup;
  return (
    <>
      <div className="upm-row">
        <PhaseLabel {...backup} />
        {verified !== undefined && (
          <Label isCompact variant="outline" status={verified ? 'success' : 'danger'}>
            {t(verified ? 'backups.verified' : 'backups.verifyFailed')}
          </Label>
        )}
      </div>
      {(phase !== 'Succeeded' || verified === false) && (
        <p className="upm-small upm-message upm-db-note">
          <Message text={message} />
        </p>
      )}
    </>
  );
}
