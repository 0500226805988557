import { useTranslation } from 'react-i18next';
import { createProject } from '../api';
import { useAccess } from '../shared/access';
import { ChangeDialog } from '../shared/ChangeDialog';
import { ClusterField } from '../shared/ClusterChoice';
import { TextField } from '../shared/Field';
import { useForm } from '../shared/form';

interface Props {
  cluster: string;
  /** For a form that needs the project. The user then can't choose another cluster. */
  onCreated?: (name: string) => void;
  onClose: () => void;
}

export function CreateProjectDialog({ cluster, onCreated, onClose }: Props) {
  const { t } = useTranslation();
  const { values, bind } = useForm({ cluster, name: '' });
  const { lacks } = useAccess(values.cluster);
  const name = values.name.trim();
  return (
    <ChangeDialog
      title={t('projects.create')}
      submitLabel={t('common.create')}
      incomplete={lacks('manageProjects')}
      request={(options) => createProject({ path: { cluster: values.cluster }, body: { name }, ...options })}
      onDone={({ created }) => onCreated?.(created?.name ?? name)}
      staysOnPage={Boolean(onCreated)}
      onClose={onClose}
    >
      <TextField {...bind('name')} label={t('common.name')} help={t('projects.nameHelp')} required />
      {!onCreated && <ClusterField {...bind('cluster')} />}
    </ChangeDialog>
  );
}
