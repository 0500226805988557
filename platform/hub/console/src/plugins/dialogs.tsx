import { useTranslation } from 'react-i18next';
import { installPlugin, removePlugin, rollBackPlugin, upgradePlugin, type NewPlugin, type Plugin } from '../api';
import { ChangeDialog } from '../shared/ChangeDialog';
import { SelectField, TextField } from '../shared/Field';
import { optional, toMap, useForm, type Pair } from '../shared/form';
import { PairsField } from '../shared/PairsField';
import { useEdit, useEditForm } from '../shared/edit';

interface Props {
  cluster: string;
  plugin: Plugin;
  onClose: () => void;
}

const SOURCE_EXAMPLE = 'oci://registry.example.com/upm/my-engine';

/** Installs a new plugin, or one that replaces a bundled plugin. */
export function InstallDialog({ cluster, plugin, onClose }: Omit<Props, 'plugin'> & { plugin?: Plugin }) {
  const { t } = useTranslation();
  const { values, bind } = useForm({
    id: plugin?.id ?? '',
    version: '',
    source: '',
    digest: '',
    signaturePolicy: '',
    pullSecret: '',
    images: [] as Pair[],
  });
  const body = {
    id: values.id.trim(),
    version: values.version.trim(),
    source: values.source.trim(),
    digest: optional(values.digest),
    signaturePolicy: optional(values.signaturePolicy) as NewPlugin['signaturePolicy'],
    pullSecret: optional(values.pullSecret),
    images: toMap(values.images),
  };
  return (
    <ChangeDialog
      title={plugin ? t('plugins.upgradeNamed', { id: plugin.id }) : t('plugins.install')}
      description={plugin ? t('plugins.replacesBundled') : t('plugins.trust')}
      submitLabel={plugin ? t('plugins.upgrade') : t('plugins.install')}
      request={(options) => installPlugin({ path: { cluster }, body, ...options })}
      onClose={onClose}
    >
      <div className="upm-fields">
        {!plugin && <TextField {...bind('id')} label={t('plugins.id')} required />}
        <TextField {...bind('version')} label={t('plugins.version')} required />
      </div>
      <TextField
        {...bind('source')}
        label={t('plugins.source')}
        placeholder={SOURCE_EXAMPLE}
        help={t('plugins.sourceHelp')}
        required
      />
      <PairsField
        {...bind('images')}
        label={t('plugins.images')}
        help={t('plugins.imagesHelp')}
        keyLabel={t('plugins.imageVersion')}
        valueLabel={t('plugins.image')}
        addLabel={t('plugins.addImage')}
      />
      <TextField
        {...bind('digest')}
        label={t('plugins.digest')}
        placeholder="sha256:…"
        help={t('plugins.digestHelp')}
      />
      <div className="upm-fields">
        <SelectField
          {...bind('signaturePolicy')}
          label={t('plugins.signature')}
          help={t('plugins.signatureHelp')}
          options={['', 'Required', 'IfPresent', 'None'].map((value) => ({
            value,
            label: t(`plugins.policy.${value || 'default'}`),
          }))}
        />
        <TextField {...bind('pullSecret')} label={t('plugins.pullSecret')} help={t('plugins.pullSecretHelp')} />
      </div>
    </ChangeDialog>
  );
}

export function UpgradeDialog({ cluster, plugin, onClose }: Props) {
  const { t } = useTranslation();
  const { values, bind, edit } = useEditForm(plugin, ({ source = '' }) => ({ version: '', source, digest: '' }));
  const body = { version: values.version.trim(), source: optional(values.source), digest: optional(values.digest) };
  return (
    <ChangeDialog
      title={t('plugins.upgradeNamed', { id: plugin.id })}
      description={t('plugins.impact')}
      submitLabel={t('plugins.upgrade')}
      edit={edit}
      request={(options) => upgradePlugin({ path: { cluster, id: plugin.id }, body, ...options })}
      onClose={onClose}
    >
      <TextField
        {...bind('version')}
        label={t('plugins.version')}
        help={plugin.version && t('plugins.activeVersion', { version: plugin.version })}
        required
      />
      <TextField {...bind('source')} label={t('plugins.source')} help={t('plugins.sourceHelp')} />
      <TextField
        {...bind('digest')}
        label={t('plugins.digest')}
        placeholder="sha256:…"
        help={t('plugins.digestHelp')}
      />
    </ChangeDialog>
  );
}

export function RollbackDialog({ cluster, plugin, onClose }: Props) {
  const { t } = useTranslation();
  const { values, bind } = useForm({ version: '' });
  const cached = plugin.versions.filter(({ active }) => !active).map(({ version }) => version);
  return (
    <ChangeDialog
      title={t('plugins.rollBackNamed', { id: plugin.id })}
      description={t('plugins.impact')}
      submitLabel={t('plugins.rollBack')}
      edit={useEdit(plugin)}
      request={(options) =>
        rollBackPlugin({ path: { cluster, id: plugin.id }, body: { version: optional(values.version) }, ...options })
      }
      onClose={onClose}
    >
      <SelectField
        {...bind('version')}
        label={t('plugins.version')}
        options={[{ value: '', label: t('plugins.previous') }, ...cached]}
      />
    </ChangeDialog>
  );
}

export function RemoveDialog({ cluster, plugin, onClose }: Props) {
  const { t } = useTranslation();
  return (
    <ChangeDialog
      title={t('plugins.removeNamed', { id: plugin.id })}
      submitLabel={t('common.remove')}
      danger
      request={(options) => removePlugin({ path: { cluster, id: plugin.id }, ...options })}
      onClose={onClose}
    />
  );
}
