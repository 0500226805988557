import { Button } from '@patternfly/react-core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import {
  addCluster,
  changeCluster,
  listClusters,
  removeCluster,
  renewJoinToken,
  type Cluster,
  type JoinToken,
} from '../api';
import { Alert } from '../shared/Alert';
import { CommandLine, SameCommand } from '../shared/CommandLine';
import { Dialog } from '../shared/Dialog';
import { TextField } from '../shared/Field';
import { toMap, useForm, type Pair } from '../shared/form';
import { useFormat } from '../shared/format';
import { FormDialog } from '../shared/FormDialog';
import { keys } from '../shared/keys';
import { LabelsField, labelTexts } from '../shared/Labels';
import { useApi } from '../shared/queries';
import { option, upmCommand } from '../shared/shellWords';
import { useNow } from '../shared/Time';
import { useDeletion, useEditForm } from '../shared/edit';

const ENABLE_LINK =
  'helm upgrade upm charts/upm --namespace upm-system --reset-then-reuse-values --set link.enabled=true';

export interface ClusterDialogProps {
  cluster: Cluster;
  onToken: (token: JoinToken) => void;
  onClose: () => void;
}

export function AddDialog({ onToken, onClose }: Omit<ClusterDialogProps, 'cluster'>) {
  const { t } = useTranslation('clusters');
  const { values, bind } = useForm({ name: '', labels: [] as Pair[] });
  const body = { name: values.name.trim(), labels: toMap(values.labels) };
  const labelOptions = labelTexts(body.labels).map((label) => option('--label', label));
  return (
    <FormDialog
      title={t('add.title')}
      size="medium"
      submitLabel={t('add.submit')}
      request={() => addCluster({ body })}
      onDone={onToken}
      onClose={onClose}
    >
      <TextField {...bind('name')} label={t('common.name')} help={t('add.nameHelp')} required />
      <LabelsField {...bind('labels')} help={t('labels.help')} />
      <SameCommand command={upmCommand('cluster', 'add', body.name || 'NAME', labelOptions)} />
    </FormDialog>
  );
}

function JoinProgress({ token }: { token: JoinToken }) {
  const { t } = useTranslation('clusters');
  const now = useNow();
  // A list from before the token was created could show the previous link as connected, so this has its own key.
  const clusters = useApi(keys.clusters('joining', token.expires), (signal) => listClusters({ signal }), { gcTime: 0 });
  const cluster = clusters.data?.items.find(({ name }) => name === token.cluster);
  const hasJoined = cluster?.joined && cluster.reachable && !cluster.tokenExpires;
  const state = hasJoined ? 'connected' : Date.parse(token.expires) < now ? 'expired' : 'waiting';
  const variant = ({ connected: 'success', expired: 'warning', waiting: 'info' } as const)[state];
  return (
    <div role="status">
      <Alert variant={variant} isInline component="p" title={t(`join.${state}`, { cluster: token.cluster })} />
    </div>
  );
}

/** Shows the token, which is forgotten when the dialog closes. */
export function JoinDialog({ token, onClose }: { token: JoinToken; onClose: () => void }) {
  const { t } = useTranslation('clusters');
  const format = useFormat();
  return (
    <Dialog
      title={t('join.title', { cluster: token.cluster })}
      description={t('join.description', { cluster: token.cluster })}
      onClose={onClose}
      footer={() => <Button onClick={onClose}>{t('common.close')}</Button>}
    >
      <ol className="upm-instructions">
        <li>
          <p>{t('join.enable')}</p>
          <CommandLine command={ENABLE_LINK} />
        </li>
        <li>
          <p>{token.command.includes('HUB_HOST') ? t('join.runWithHost') : t('join.run')}</p>
          <CommandLine command={token.command} />
        </li>
        <li>
          <p>{t('join.paste', { time: format.time(token.expires) })}</p>
          <CommandLine command={token.token} label={t('join.token')} />
        </li>
      </ol>
      <JoinProgress token={token} />
    </Dialog>
  );
}

export function TokenDialog({ cluster: { name, joined }, onToken, onClose }: ClusterDialogProps) {
  const { t } = useTranslation('clusters');
  return (
    <FormDialog
      title={t('token.title', { name })}
      submitLabel={t('tokens.create')}
      request={() => renewJoinToken({ path: { cluster: name } })}
      onDone={onToken}
      onClose={onClose}
    >
      <p>{joined ? t('token.replacesLink') : t('token.replacesToken')}</p>
      <SameCommand command={upmCommand('cluster', 'token', name)} />
    </FormDialog>
  );
}

export function LabelsDialog({ cluster, onClose }: ClusterDialogProps) {
  const { t } = useTranslation('clusters');
  const { values, bind, edit } = useEditForm(cluster, (saved) => ({ labels: Object.entries(saved.labels ?? {}) }));
  const { name, labels: before = {} } = edit.base;
  const labels = toMap(values.labels) ?? {};
  const removed = Object.keys(before).filter((key) => !Object.hasOwn(labels, key));
  return (
    <FormDialog
      title={t('labels.title', { name })}
      size="medium"
      submitLabel={t('common.save')}
      edit={edit}
      request={(headers) => changeCluster({ path: { cluster: name }, body: { labels }, headers })}
      doneMessage={t('labels.saved', { name })}
      onClose={onClose}
    >
      <LabelsField {...bind('labels')} help={t('labels.help')} />
      <SameCommand
        command={upmCommand(
          'cluster',
          'label',
          name,
          labelTexts(labels),
          removed.map((key) => `${key}-`),
        )}
      />
    </FormDialog>
  );
}

export function RemoveDialog({ cluster, onClose }: ClusterDialogProps) {
  const { name } = cluster;
  const { t } = useTranslation('clusters');
  const [typed, setTyped] = useState('');
  const prompt = t('change.typeToConfirm', { text: name });
  return (
    <FormDialog
      title={t('remove.title', { name })}
      submitLabel={t('common.remove')}
      danger
      incomplete={typed.trim() !== name && prompt}
      edit={useDeletion(cluster)}
      request={(headers) => removeCluster({ path: { cluster: name }, query: { confirm: name }, headers })}
      doneMessage={t('remove.done', { name })}
      onClose={onClose}
    >
      <p>{t('remove.help')}</p>
      <TextField name="confirm" label={prompt} value={typed} onChange={setTyped} />
      <SameCommand command={upmCommand('cluster', 'remove', name)} />
    </FormDialog>
  );
}
