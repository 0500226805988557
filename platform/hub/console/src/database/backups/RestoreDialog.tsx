import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useNavigate } from 'react-router';
import { restore, type Accident, type Backup, type BackupList, type Restore } from '../../api';
import { parseNumber } from '../../forms/schema';
import { ChangeDialog } from '../../shared/ChangeDialog';
import { CheckField, SelectField, TextField } from '../../shared/Field';
import { optional, useForm } from '../../shared/form';
import { useFormat } from '../../shared/format';
import { databasePath } from '../../shared/paths';
import { useOmissions } from '../../shared/useOmissions';
import { useDatabase } from '../context';
import { ChoiceField } from '../../shared/ChoiceField';
import { useAccidentChoice } from './useAccidentChoice';
import { usePointInTime } from './usePointInTime';
import { canContinue, lastRestorable, latestStateAfter } from '../../shared/namesakes';

type Target = 'latest' | 'backup' | 'time' | 'accident';

interface Props {
  list: BackupList;
  backup?: Backup;
  accidents: Accident[];
  accident?: Accident;
  scheduled: boolean;
  onClose: () => void;
}

export function RestoreDialog({ list, backup, accidents, accident, scheduled, onClose }: Props) {
  const { t } = useTranslation('database');
  const { path, detail } = useDatabase();
  const navigate = useNavigate();
  const format = useFormat();
  const restorable = list.items.filter((one) => one.restorable);
  const backups = !backup || restorable.some(({ name }) => name === backup.name) ? restorable : [...restorable, backup];
  const hasOnlySnapshots = !list.nextCursor && !backups.some(canContinue);
  const [target, setTarget] = useState<Target>(
    backup || hasOnlySnapshots ? 'backup' : accident ? 'accident' : 'latest',
  );
  const targets: Target[] = hasOnlySnapshots ? ['backup'] : ['latest', 'backup'];
  if (list.pointInTime) targets.push('time');
  const before = useAccidentChoice(accidents, accident);
  if (before.accident) targets.push('accident');
  const time = usePointInTime(list);
  const omissions = useOmissions();
  const { values, bind } = useForm({
    name: `${path.name}-restored`,
    backup: (backup ?? backups[0])?.name ?? '',
    units: '',
    storageSize: '',
    continueBackups: false,
    copyDeclared: false,
    laterLogs: true,
  });
  const units = parseNumber(values.units);
  const unitsError =
    units === '' || Number.isInteger(units) ? undefined : t('form.rule.integer', { value: values.units });
  const isEarlier =
    target === 'backup' && backups.some((one) => one.name === values.backup && one.earlierDatabase && canContinue(one));
  // The name alone could also mean an earlier database, so this one is named by its newest backup.
  const ownNewest =
    target === 'latest' && list.items.some((one) => one.earlierDatabase)
      ? lastRestorable(list.items.filter((one) => !one.earlierDatabase))?.name
      : undefined;
  const continued = isEarlier && values.laterLogs ? values.backup : ownNewest;
  const body: Restore = {
    name: values.name.trim(),
    from: path.name,
    backup: target === 'backup' ? values.backup : undefined,
    until: target === 'time' ? time.until : undefined,
    ...(continued && latestStateAfter(continued)),
    before: target === 'accident' ? before.accident : undefined,
    units: typeof units === 'number' ? units : undefined,
    storageSize: optional(values.storageSize),
    omit: omissions.omit,
    copyDeclared: values.copyDeclared || undefined,
    continueBackups: values.continueBackups || undefined,
  };
  return (
    <ChangeDialog
      title={t('restore.title', { name: path.name })}
      description={t(list.pointInTime && target !== 'backup' ? 'restore.descriptionWithLogs' : 'restore.description')}
      submitLabel={t('restore.submit')}
      incomplete={(target === 'time' && time.error) || unitsError}
      request={(options) => restore({ path: { cluster: path.cluster, project: path.project }, body, ...options })}
      onDone={({ created }) =>
        void navigate(databasePath({ ...path, name: created?.kind === 'UnitSet' ? created.name : body.name }))
      }
      onClose={onClose}
    >
      <TextField {...bind('name')} label={t('restore.name')} required />
      <ChoiceField
        name="target"
        label={t('restore.target')}
        value={target}
        onChange={setTarget}
        choices={targets.map((value) => ({
          value,
          label: t(`restore.${value}`),
          description: t(value === 'latest' && !list.pointInTime ? 'restore.latestBackupHelp' : `restore.${value}Help`),
        }))}
        tiles
      />
      {target === 'backup' && (
        <SelectField
          {...bind('backup')}
          label={t('restore.backupField')}
          options={backups.map(({ name, ended, created, content, earlierDatabase }) => ({
            value: name,
            label: [
              format.time(ended ?? created),
              name,
              content === 'snapshot' && t('backups.content.snapshot'),
              earlierDatabase && t('backups.earlierDatabase'),
            ]
              .filter(Boolean)
              .join(' · '),
          }))}
        />
      )}
      {isEarlier && <CheckField {...bind('laterLogs')} label={t('restore.laterLogs')} />}
      {target === 'time' && time.fields}
      {target === 'accident' && before.field}
      <div className="upm-fields">
        <TextField
          {...bind('units')}
          label={t('unit.units')}
          inputMode="numeric"
          placeholder="1"
          help={t('restore.unitsHelp', { units: detail.row.units })}
          error={unitsError}
        />
        <TextField
          {...bind('storageSize')}
          label={t('operation.field.storageSize.label')}
          placeholder={detail.row.storageSize}
        />
      </div>
      {omissions.field}
      <CheckField {...bind('copyDeclared')} label={t('restore.copyDeclared')} help={t('restore.copyDeclaredHelp')} />
      {scheduled && (
        <CheckField {...bind('continueBackups')} label={t('restore.continue')} help={t('restore.continueHelp')} />
      )}
    </ChangeDialog>
  );
}
