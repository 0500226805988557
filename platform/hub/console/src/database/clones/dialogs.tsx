import { useTranslation } from 'react-i18next';
import { changeClone, createClone, deleteClone, refreshClone, type Clone, type NewClone } from '../../api';
import { ChangeDialog } from '../../shared/ChangeDialog';
import { useDeletion, useEdit } from '../../shared/edit';
import { SelectField, TextField } from '../../shared/Field';
import { optional, toList, useForm } from '../../shared/form';
import { localZone, useFormat } from '../../shared/format';
import type { UnitSetRef } from '../../shared/keys';
import { useOmissions } from '../../shared/useOmissions';
import { useDatabase, type CloneChange } from '../context';
import { timeOfFailedCopy } from './clones';
import { useDataTime, useScript } from './fields';
import { clonePath } from './useClone';

const SCHEDULES = { never: '', daily: '0 4 * * *', weekly: '0 4 * * 1' };
const LIFETIME = '7d';

export function CreateCloneDialog({ onClose }: { onClose: () => void }) {
  const { t } = useTranslation('database');
  const { path, detail } = useDatabase();
  const time = useDataTime(path);
  const omissions = useOmissions();
  const script = useScript(t('clones.mask'), t(detail.asClone?.masked ? 'clones.maskAgainHelp' : 'clones.maskHelp'));
  const { values, bind, update } = useForm({
    name: `${path.name}-dev`,
    expiresAfter: LIFETIME,
    preset: 'never',
    refreshSchedule: '',
    allowedProjects: '',
  });
  const refreshSchedule = optional(values.refreshSchedule);
  const allowedProjects = script.mask === undefined ? [] : toList(values.allowedProjects);
  const body: NewClone = {
    name: values.name.trim(),
    from: path.name,
    until: time.until,
    mask: script.mask,
    omit: omissions.omit,
    expiresAfter: optional(values.expiresAfter),
    // A schedule would copy the same point in time again and again.
    ...(refreshSchedule && !time.until && { refreshSchedule, timeZone: localZone() }),
    allowedProjects: allowedProjects.length > 0 ? allowedProjects : undefined,
  };
  const isCustom = values.preset === 'custom' && !time.until;
  return (
    <ChangeDialog
      title={t('clones.createTitle', { name: path.name })}
      description={t('clones.createHelp')}
      submitLabel={t('clones.create')}
      incomplete={time.error || script.error || (isCustom && !refreshSchedule && t('clones.cronMissing'))}
      request={(options) => createClone({ path: { cluster: path.cluster, project: path.project }, body, ...options })}
      onClose={onClose}
    >
      <TextField {...bind('name')} label={t('clones.name')} required />
      {time.fields}
      {detail.maskable ? script.fields : <p className="upm-subtle">{t('clones.notMaskable')}</p>}
      {script.mask !== undefined && (
        <TextField {...bind('allowedProjects')} label={t('clones.allowed')} help={t('clones.allowedHelp')} />
      )}
      <div className="upm-fields">
        <TextField {...bind('expiresAfter')} label={t('clones.expiresAfter')} help={t('clones.expiresAfterHelp')} />
        {!time.until && (
          <SelectField
            name={isCustom ? 'timeZone' : ['refreshSchedule', 'timeZone']}
            label={t('clones.schedule')}
            help={values.preset !== 'never' && t('clones.scheduleHelp', { zone: localZone() })}
            value={values.preset}
            options={[...Object.keys(SCHEDULES), 'custom'].map((value) => ({
              value,
              label: t(`clones.preset.${value}`),
            }))}
            onChange={(preset) =>
              update({ preset, refreshSchedule: SCHEDULES[preset as keyof typeof SCHEDULES] ?? values.refreshSchedule })
            }
          />
        )}
        {isCustom && (
          <TextField {...bind('refreshSchedule')} label={t('schedule.cron')} help={t('schedule.cronHelp')} required />
        )}
      </div>
      {omissions.field}
    </ChangeDialog>
  );
}

/** The user may have no role in the other project, so its clones can't be listed. */
export function CopySharedCloneDialog({ path, onClose }: { path: Omit<UnitSetRef, 'name'>; onClose: () => void }) {
  const { t } = useTranslation('database');
  const { values, bind } = useForm({ fromProject: '', from: '', name: '', expiresAfter: LIFETIME });
  const body: NewClone = {
    fromProject: values.fromProject.trim(),
    from: values.from.trim(),
    name: values.name.trim(),
    expiresAfter: optional(values.expiresAfter),
  };
  return (
    <ChangeDialog
      title={t('clones.copyShared')}
      description={t('clones.copySharedHelp', { project: path.project })}
      submitLabel={t('clones.create')}
      incomplete={!(body.fromProject && body.from && body.name) && t('clones.copySharedIncomplete')}
      request={(options) => createClone({ path, body, ...options })}
      onClose={onClose}
    >
      <div className="upm-fields">
        <TextField {...bind('fromProject')} label={t('clones.sharingProject')} required />
        <TextField {...bind('from')} label={t('clones.sharedClone')} required />
      </div>
      <TextField {...bind('name')} label={t('clones.name')} required />
      <TextField {...bind('expiresAfter')} label={t('clones.expiresAfter')} help={t('clones.expiresAfterHelp')} />
    </ChangeDialog>
  );
}

interface Props {
  /** That of the clone's UnitSet. */
  path: UnitSetRef;
  clone: Clone;
  onClose: () => void;
}

export function CloneDialog({ change, onDeleted, ...props }: Props & { change: CloneChange; onDeleted?: () => void }) {
  if (change === 'delete') return <DeleteCloneDialog {...props} onDone={onDeleted} />;
  if (change === 'unshare') return <UnshareDialog {...props} />;
  return change === 'refresh' ? <RefreshDialog {...props} /> : <ExpiryDialog {...props} />;
}

function RefreshDialog({ path, clone, onClose }: Props) {
  const { t } = useTranslation('database');
  const time = useDataTime(
    { ...path, project: clone.fromProject, name: clone.from },
    { enabled: clone.fromProject === path.project, proposed: timeOfFailedCopy(clone) },
  );
  const script = useScript(t('clones.newScript'), t('clones.newScriptHelp'));
  const body = { until: time.until, mask: script.mask };
  return (
    <ChangeDialog
      title={t('clones.refreshOf', { name: clone.name })}
      description={t(clone.data ? 'clones.refreshHelp' : 'clones.retryHelp', { from: clone.from })}
      submitLabel={t(clone.data ? 'clones.refresh' : 'common.retry')}
      danger={Boolean(clone.data)}
      incomplete={time.error || script.error}
      edit={useEdit(clone)}
      request={(options) => refreshClone({ path: clonePath(path), body, ...options })}
      onClose={onClose}
    >
      {time.fields}
      {clone.maskDigest ? script.fields : <p>{t(clone.masked ? 'clones.sourceMasks' : 'clones.staysUnmasked')}</p>}
    </ChangeDialog>
  );
}

function ExpiryDialog({ path, clone, onClose }: Props) {
  const { t } = useTranslation('database');
  const format = useFormat();
  const { values, bind } = useForm({ expiresIn: LIFETIME });
  const edit = useEdit(clone);
  const { expires } = edit.base;
  return (
    <ChangeDialog
      title={t('clones.expiryOf', { name: clone.name })}
      description={expires ? t('clones.expiresAt', { time: format.time(expires) }) : t('clones.doesNotExpire')}
      submitLabel={t('common.save')}
      edit={edit}
      request={(options) => changeClone({ path: clonePath(path), body: values, ...options })}
      onClose={onClose}
    >
      <TextField {...bind('expiresIn')} label={t('clones.expiresIn')} help={t('clones.expiresInHelp')} required />
    </ChangeDialog>
  );
}

function UnshareDialog({ path, clone, onClose }: Props) {
  const { t } = useTranslation('database');
  const edit = useEdit(clone);
  const { values, bind } = useForm({ project: clone.allowedProjects[0] ?? '' });
  return (
    <ChangeDialog
      title={t('clones.unshareOf', { name: clone.name })}
      submitLabel={t('clones.unshare')}
      edit={edit}
      request={(options) =>
        changeClone({ path: clonePath(path), body: { stopSharingWith: [values.project] }, ...options })
      }
      onClose={onClose}
    >
      <SelectField
        {...bind('project')}
        name="stopSharingWith"
        label={t('common.project')}
        options={edit.base.allowedProjects}
      />
    </ChangeDialog>
  );
}

function DeleteCloneDialog({ path, clone, onClose, onDone }: Props & { onDone?: () => void }) {
  const { t } = useTranslation('database');
  return (
    <ChangeDialog
      title={t('clones.deleteOf', { name: clone.name })}
      submitLabel={t('common.delete')}
      danger
      edit={useDeletion(clone)}
      request={(options) => deleteClone({ path: clonePath(path), ...options })}
      onDone={onDone}
      onClose={onClose}
    />
  );
}
