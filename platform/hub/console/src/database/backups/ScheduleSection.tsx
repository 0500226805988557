import { Alert, Label } from '@patternfly/react-core';
import type { UseQueryResult } from '@tanstack/react-query';
import { useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import {
  removeBackupPolicy,
  setBackupPolicy,
  type BackupPolicy,
  type BackupScheduleList,
  type EngineAction,
  type UnitSetDetail,
} from '../../api';
import { labelOf } from '../../forms/schema';
import { validate } from '../../forms/validate';
import { ActionButton } from '../../shared/ActionButton';
import { ChangeDialog } from '../../shared/ChangeDialog';
import { DataTable } from '../../shared/DataTable';
import { CheckField, SelectField, TextField } from '../../shared/Field';
import { optional } from '../../shared/form';
import { QueryState } from '../../shared/QueryState';
import { Section } from '../../shared/Section';
import { Time } from '../../shared/Time';
import { useDatabase, useDenial, useOwnEngine } from '../context';
import { remainingParameters, withFirst } from './backupSchemas';
import { useStoreChoice } from './useStoreChoice';
import { useEditForm } from '../../shared/edit';

/** The defaults of spec.backup. */
const KEEP_FOR = '14d';
const LOG_SCHEDULE = 'continuous';

const PRESETS = { daily: '', sixHourly: '0 */6 * * *', hourly: '0 * * * *', weekly: '0 2 * * 0' };

export function ScheduleSection({
  query,
  actions,
}: {
  query: UseQueryResult<BackupScheduleList>;
  actions: EngineAction[];
}) {
  const { t } = useTranslation('database');
  const { path, detail } = useDatabase();
  const denial = useDenial('own');
  const [dialog, setDialog] = useState<'set' | 'remove'>();
  const close = () => setDialog(undefined);
  const policy = query.data?.policy;
  const buttons = query.data && (
    <>
      <ActionButton variant="secondary" disabledReason={denial} onClick={() => setDialog('set')}>
        {t(policy ? 'schedule.change' : 'schedule.set')}
      </ActionButton>
      {policy && (
        <ActionButton variant="link" disabledReason={denial} onClick={() => setDialog('remove')}>
          {t('schedule.remove')}
        </ActionButton>
      )}
    </>
  );
  return (
    <Section
      title={t('schedule.title')}
      description={policy && t('schedule.policy', { store: policy.store, keepFor: policy.keepFor ?? KEEP_FOR })}
      actions={buttons}
    >
      <QueryState
        query={query}
        empty={
          policy || detail.row.cloned ? (
            <p className="upm-subtle">{t(policy ? 'schedule.pending' : 'clones.noBackups')}</p>
          ) : (
            <Alert variant="warning" isInline component="p" title={t('schedule.none')} />
          )
        }
      >
        {({ items }) => (
          <>
            {items.map(
              ({ name, problem }) =>
                problem && (
                  <Alert key={name} variant="danger" isInline component="p" title={name}>
                    {problem}
                  </Alert>
                ),
            )}
            <DataTable
              label={t('schedule.title')}
              rows={items}
              rowKey={({ name }) => name}
              columns={[
                { title: t('common.name'), cell: ({ name }) => <span className="upm-nowrap">{name}</span> },
                { title: t('backups.method'), cell: ({ action }) => labelOf(action) },
                {
                  title: t('schedule.cron'),
                  cell: (row) => (
                    <span className="upm-nowrap">
                      <code>{row.schedule}</code> <span className="upm-subtle">({row.timeZone})</span>
                    </span>
                  ),
                },
                { title: t('schedule.lastSuccess'), cell: ({ lastSuccess }) => <Time value={lastSuccess} /> },
                {
                  title: t('schedule.next'),
                  cell: (row) =>
                    row.suspended ? <Label isCompact>{t('schedule.suspended')}</Label> : <Time value={row.next} />,
                },
              ]}
            />
          </>
        )}
      </QueryState>
      {dialog === 'set' && <PolicyDialog method={query.data?.method} actions={actions} onClose={close} />}
      {dialog === 'remove' && (
        <ChangeDialog
          title={t('schedule.remove')}
          description={t('schedule.removeHelp')}
          submitLabel={t('schedule.remove')}
          request={(options) => removeBackupPolicy({ path, ...options })}
          onClose={close}
        />
      )}
    </Section>
  );
}

const policyOf = ({ spec }: UnitSetDetail) => spec.backup as BackupPolicy | undefined;

function toValues(detail: UnitSetDetail) {
  const policy = policyOf(detail);
  return {
    store: policy?.store,
    preset: Object.entries(PRESETS).find(([, cron]) => cron === (policy?.schedule ?? ''))?.[0] ?? 'custom',
    schedule: policy?.schedule ?? '',
    timeZone: policy?.timeZone ?? '',
    keepFor: policy?.keepFor ?? '',
    action: policy?.action ?? '',
    archiveLogs: policy?.archiveLogs ?? true,
    logSchedule: policy?.logSchedule ?? '',
    verify: policy?.verify ?? false,
  };
}

/** @param method the action that the schedule has, or that the engine recommends */
function PolicyDialog({ method, actions, onClose }: { method?: string; actions: EngineAction[]; onClose: () => void }) {
  const { t } = useTranslation('database');
  const { path, detail } = useDatabase();
  const mode = useOwnEngine().data?.modes.find(({ name }) => name === detail.row.mode);
  // A schedule can't give an action parameters of its own.
  const offered = withFirst(actions, method).filter((one) => validate(remainingParameters(one), {}).length === 0);
  const { values, update, bind, edit } = useEditForm(detail, toValues);
  const policy = policyOf(edit.base);
  const action = values.action || (offered[0]?.name ?? '');
  const { store, field, missing, creation } = useStoreChoice(
    actions.find(({ name }) => name === action),
    values.store,
  );
  const zones = useId();
  if (creation) return creation;
  // A field that has its default stays omitted, unless the spec already names it.
  const body: BackupPolicy = {
    store,
    schedule: optional(values.schedule),
    timeZone: optional(values.timeZone),
    keepFor: optional(values.keepFor),
    // The default of a new policy depends on the set's age, so the method that was shown is stated.
    action: optional(policy ? values.action : action),
    archiveLogs: values.archiveLogs && policy?.archiveLogs === undefined ? undefined : values.archiveLogs,
    logSchedule: optional(values.logSchedule),
    fullEvery: policy?.fullEvery,
    verify: !values.verify && policy?.verify === undefined ? undefined : values.verify,
  };
  return (
    <ChangeDialog
      title={t(policy ? 'schedule.change' : 'schedule.set')}
      submitLabel={t('common.save')}
      incomplete={missing}
      edit={edit}
      request={(options) => setBackupPolicy({ path, body, ...options })}
      onClose={onClose}
    >
      {field}
      <div className="upm-fields">
        <SelectField
          name={values.preset === 'custom' ? [] : 'schedule'}
          label={t('schedule.frequency')}
          value={values.preset}
          options={[...Object.keys(PRESETS), 'custom'].map((value) => ({
            value,
            label: t(`schedule.preset.${value}`),
          }))}
          onChange={(preset) =>
            update({ preset, schedule: PRESETS[preset as keyof typeof PRESETS] ?? values.schedule })
          }
        />
        {values.preset === 'custom' && (
          <TextField
            {...bind('schedule')}
            label={t('schedule.cron')}
            help={t('schedule.cronHelp')}
            placeholder="30 2 * * *"
          />
        )}
        <TextField {...bind('timeZone')} label={t('schedule.timeZone')} placeholder="Etc/UTC" list={zones} />
        <TextField
          {...bind('keepFor')}
          label={t('schedule.keepFor')}
          help={t('schedule.keepForHelp')}
          placeholder={KEEP_FOR}
        />
        {offered.length > 1 && (
          <SelectField
            {...bind('action')}
            value={action}
            label={t('backups.method')}
            options={offered.map(({ name }) => ({ value: name, label: labelOf(name) }))}
          />
        )}
      </div>
      <datalist id={zones}>
        {Intl.supportedValuesOf('timeZone').map((zone) => (
          <option key={zone} value={zone} />
        ))}
      </datalist>
      {(mode?.archivesLogs || mode?.logAction) && (
        <CheckField {...bind('archiveLogs')} label={t('schedule.archiveLogs')} help={t('schedule.archiveLogsHelp')} />
      )}
      {mode?.logAction && values.archiveLogs && (
        <TextField {...bind('logSchedule')} label={t('schedule.logSchedule')} placeholder={LOG_SCHEDULE} />
      )}
      <CheckField {...bind('verify')} label={t('backups.verify')} help={t('backups.verifyHelp')} />
    </ChangeDialog>
  );
}
