import { useTranslation } from 'react-i18next';
import { createBackupStore, type EngineAction } from '../api';
import { ChangeDialog } from './ChangeDialog';
import { CheckField, SelectField, TextField } from './Field';
import { optional, useForm } from './form';
import { bypassesAgent } from './stores';

interface Props {
  cluster: string;
  project: string;
  /** The backup action that the store is for, if that is known. */
  action?: EngineAction;
  /** Gets the name of the new BackupStore. */
  onCreated?: (name: string) => void;
  onClose: () => void;
}

type StoreField = 'bucket' | 'prefix' | 'endpoint' | 'region' | 'accessKey' | 'secretKey';

/** Where a store leads, and its keys. */
export function StoreFields({
  bind,
  keysHelp,
}: {
  bind: (name: StoreField) => { name: string; value: string; onChange: (value: string) => void };
  keysHelp: string;
}) {
  const { t } = useTranslation();
  return (
    <>
      <TextField {...bind('bucket')} label={t('store.bucket')} required />
      <TextField {...bind('endpoint')} label={t('store.endpoint')} help={t('store.endpointHelp')} />
      <TextField {...bind('region')} label={t('store.region')} />
      <TextField {...bind('accessKey')} label={t('store.accessKey')} help={keysHelp} />
      <TextField {...bind('secretKey')} label={t('store.secretKey')} type="password" autoComplete="new-password" />
      <TextField {...bind('prefix')} label={t('store.prefix')} help={t('store.prefixHelp')} />
    </>
  );
}

export function BackupStoreDialog({ cluster, project, action, onCreated, onClose }: Props) {
  const { t } = useTranslation();
  const canEncrypt = !bypassesAgent(action);
  const { values, bind } = useForm({
    name: '',
    bucket: '',
    prefix: '',
    endpoint: '',
    region: '',
    accessKey: '',
    secretKey: '',
    caCertificate: '',
    encryption: canEncrypt ? 'AES256' : 'none',
    encryptionKey: '',
    encryptionKeySaved: false,
    acceptsOlder: false,
    asOf: '',
  });
  const encrypts = values.encryption === 'AES256';
  const body = {
    name: values.name.trim(),
    bucket: values.bucket.trim(),
    prefix: optional(values.prefix),
    endpoint: optional(values.endpoint),
    region: optional(values.region),
    accessKey: optional(values.accessKey),
    secretKey: optional(values.secretKey),
    caCertificate: optional(values.caCertificate),
    encryption: encrypts ? ('AES256' as const) : ('none' as const),
    encryptionKey: encrypts ? optional(values.encryptionKey) : undefined,
    encryptionKeySaved: (encrypts && values.encryptionKeySaved) || undefined,
    requireAuthentication: encrypts && values.acceptsOlder ? false : undefined,
    asOf: optional(values.asOf),
  };
  return (
    <ChangeDialog
      title={t('store.create')}
      description={t('store.description', { project })}
      submitLabel={t('common.create')}
      request={(options) => createBackupStore({ path: { cluster, project }, body, ...options })}
      onDone={(change) => onCreated?.(change.created?.kind === 'BackupStore' ? change.created.name : body.name)}
      staysOnPage={Boolean(onCreated)}
      onClose={onClose}
    >
      <div className="upm-fields">
        <TextField {...bind('name')} label={t('common.name')} required />
        <StoreFields bind={bind} keysHelp={t('store.keysHelp')} />
        <TextField {...bind('asOf')} label={t('store.asOf')} help={t('store.asOfHelp')} />
        <SelectField
          {...bind('encryption')}
          label={t('store.encryption')}
          help={encrypts ? undefined : t(canEncrypt ? 'store.plainHelp' : 'store.cannotEncrypt')}
          options={[...(canEncrypt ? ['AES256'] : []), { value: 'none', label: t('store.plain') }]}
        />
        {encrypts && (
          <TextField
            {...bind('encryptionKey')}
            label={t('store.encryptionKey')}
            help={t('store.encryptionHelp')}
            type="password"
            autoComplete="new-password"
            required
          />
        )}
      </div>
      {encrypts && (
        <>
          <CheckField {...bind('encryptionKeySaved')} label={t('store.keySaved')} help={t('store.keySavedHelp')} />
          <CheckField {...bind('acceptsOlder')} label={t('store.acceptsOlder')} help={t('store.acceptsOlderHelp')} />
        </>
      )}
      <TextField {...bind('caCertificate')} label={t('store.ca')} help={t('store.caHelp')} rows={2} />
    </ChangeDialog>
  );
}
