import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { createBackup, type BackupScheduleList, type EngineAction } from '../../api';
import { useIncomplete } from '../../forms/fieldState';
import { isEmpty, labelOf, propertiesOf, type Values } from '../../forms/schema';
import { SchemaForm } from '../../forms/SchemaForm';
import { ChangeDialog } from '../../shared/ChangeDialog';
import { ChoiceField } from '../../shared/ChoiceField';
import { CheckField, SelectField } from '../../shared/Field';
import { useDatabase, useOwnEngine } from '../context';
import { remainingParameters, withFirst } from './backupSchemas';
import { useStoreChoice } from './useStoreChoice';

interface Props {
  actions: EngineAction[];
  schedules?: BackupScheduleList;
  onClose: () => void;
}

export function BackupDialog({ actions, schedules, onClose }: Props) {
  const { t } = useTranslation('database');
  const { path, detail } = useDatabase();
  const mode = useOwnEngine().data?.modes.find(({ name }) => name === detail.row.mode);
  const offered = withFirst(actions, schedules?.policy ? schedules.method : mode?.backupAction);
  const [actionName, setActionName] = useState<string>();
  const [parameters, setParameters] = useState<Values>({});
  const [kind, setKind] = useState<'bucket' | 'snapshot'>('bucket');
  const [verify, setVerify] = useState(false);
  const [keep, setKeep] = useState(false);
  const action = offered.find(({ name }) => name === actionName) ?? offered[0];
  const { store, field, missing, creation } = useStoreChoice(action, schedules?.policy?.store);
  const schema = remainingParameters(action);
  const incomplete = useIncomplete(schema, parameters);
  if (creation) return creation;
  const toBucket = kind === 'bucket';
  const body = {
    ...(toBucket
      ? { store, action: action?.name, parameters: isEmpty(parameters) ? undefined : parameters }
      : { snapshot: true }),
    verify: verify || undefined,
    keep: keep || undefined,
  };
  return (
    <ChangeDialog
      title={t('backups.nowTitle', { name: path.name })}
      submitLabel={t('backups.now')}
      incomplete={toBucket && (missing || incomplete)}
      request={(options) => createBackup({ path, body, ...options })}
      onClose={onClose}
    >
      {(errors) => (
        <>
          {detail.capabilities?.includes('snapshots') && (
            <ChoiceField
              name="snapshot"
              label={t('column.content')}
              value={kind}
              onChange={setKind}
              choices={(['bucket', 'snapshot'] as const).map((value) => ({
                value,
                label: t(`backups.kind.${value}`),
                description: t(`backups.kind.${value}Help`),
              }))}
              tiles
            />
          )}
          {toBucket && field}
          {toBucket && offered.length > 1 && (
            <SelectField
              name="action"
              label={t('backups.method')}
              help={action?.description}
              value={action?.name ?? ''}
              options={offered.map(({ name }) => ({ value: name, label: labelOf(name) }))}
              onChange={(name) => {
                setActionName(name);
                setParameters({});
              }}
            />
          )}
          {toBucket && propertiesOf(schema).length > 0 && (
            <SchemaForm
              key={action?.name}
              schema={schema}
              value={parameters}
              onChange={setParameters}
              errors={errors}
            />
          )}
          <CheckField label={t('backups.verify')} help={t('backups.verifyHelp')} value={verify} onChange={setVerify} />
          <CheckField label={t('backups.keep')} help={t('backups.keepHelp')} value={keep} onChange={setKeep} />
        </>
      )}
    </ChangeDialog>
  );
}
