import { useTranslation } from 'react-i18next';
import { useNavigate } from 'react-router';
import { changeBackupStore, listStoredSets, restore, type BackupStore } from '../api';
import { Alert } from '../shared/Alert';
import { ChangeDialog } from '../shared/ChangeDialog';
import { CheckField, SelectField, TextField } from '../shared/Field';
import { optional, useForm } from '../shared/form';
import { useFormat } from '../shared/format';
import { databasePath } from '../shared/paths';
import { useApi } from '../shared/queries';
import { QueryState } from '../shared/QueryState';
import { StoreFields } from '../shared/BackupStoreDialog';
import { useEditForm } from '../shared/edit';
import { NamesakeField } from '../shared/NamesakeField';
import { latestStateAfter } from '../shared/namesakes';
import { useOmissions } from '../shared/useOmissions';

interface Props {
  path: { cluster: string; project: string };
  store: string;
  onClose: () => void;
}

export function EditStoreDialog({ path, store, onClose }: Omit<Props, 'store'> & { store: BackupStore }) {
  const { t } = useTranslation();
  const { values, bind, edit } = useEditForm(store, ({ bucket, prefix = '', endpoint = '', region = '' }) => ({
    bucket,
    prefix,
    endpoint,
    region,
    accessKey: '',
    secretKey: '',
    caCertificate: '',
    encryptionKeySaved: false,
  }));
  return (
    <ChangeDialog
      title={t('store.edit', { name: store.name })}
      submitLabel={t('common.save')}
      edit={edit}
      request={(options) => changeBackupStore({ path: { ...path, id: store.name }, body: values, ...options })}
      onClose={onClose}
    >
      <div className="upm-fields">
        <StoreFields bind={bind} keysHelp={t('store.keepKeys')} />
      </div>
      <TextField {...bind('caCertificate')} label={t('store.ca')} help={t('store.keepCa')} rows={2} />
      {store.encrypted && (
        <CheckField {...bind('encryptionKeySaved')} label={t('store.keySaved')} help={t('store.keySavedHelp')} />
      )}
    </ChangeDialog>
  );
}

export function BucketRestoreDialog({ path, store, onClose }: Props) {
  const { t } = useTranslation();
  const format = useFormat();
  const navigate = useNavigate();
  // Reading a bucket is slow, so no change in the cluster repeats it.
  const content = useApi(
    ['bucket', path, store],
    (signal) => listStoredSets({ path: { ...path, id: store }, signal }),
    { staleTime: Infinity, gcTime: 0 },
  );
  const { values, bind, update } = useForm({ from: '', database: '', name: '', until: '', continueBackups: true });
  const omissions = useOmissions();
  const sets = content.data?.items ?? [];
  const source =
    sets.find((set) => set.path === values.from) ??
    sets.find((set) => set.path.startsWith(`${path.project}/`)) ??
    sets[0];
  const warnings = [...(content.data?.warnings ?? []), ...(source?.warnings ?? [])];
  const originalName = source?.path.split('/')[1] ?? '';
  const namesakes = source?.databases ?? [];
  const backup = namesakes.find((one) => one.backup === values.database)?.backup;
  const until = source?.pointInTime ? optional(values.until) : undefined;
  const body = {
    store,
    from: source?.path ?? '',
    name: optional(values.name) ?? originalName,
    // A time selects the database that had the name then.
    ...(until ? { until } : latestStateAfter(backup)),
    omit: omissions.omit,
    continueBackups: values.continueBackups,
  };
  return (
    <ChangeDialog
      title={t('store.restoreFrom', { name: store })}
      submitLabel={t('deleted.restore')}
      incomplete={!source && t('store.chooseSource')}
      request={(options) => restore({ path, body, ...options })}
      onDone={({ created }) => void navigate(databasePath({ ...path, name: created?.name ?? body.name }))}
      onClose={onClose}
    >
      {warnings.map((warning) => (
        <Alert key={warning} variant="warning" isInline isPlain title={warning} />
      ))}
      <QueryState query={content} empty={<p>{t('store.empty')}</p>}>
        {() => (
          <>
            <SelectField
              {...bind('from')}
              value={body.from}
              label={t('store.source')}
              options={sets.map((set) => ({
                value: set.path,
                label: [set.path, set.engine, format.time(set.newest)].join(' · '),
              }))}
            />
            {namesakes.length > 0 && !until && (
              <NamesakeField databases={namesakes} value={backup} onChange={(database = '') => update({ database })} />
            )}
            <TextField {...bind('name')} label={t('deleted.newName')} placeholder={originalName} />
            {source?.pointInTime && (
              <TextField {...bind('until')} label={t('deleted.until')} help={t('store.untilHelp')} />
            )}
            {omissions.field}
            <CheckField {...bind('continueBackups')} label={t('deleted.continueBackups')} />
          </>
        )}
      </QueryState>
    </ChangeDialog>
  );
}
