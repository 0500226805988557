import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { createProject } from '../api';
import { ChangeDialog } from '../shared/ChangeDialog';
import { TextField } from '../shared/Field';

interface Props {
  cluster: string;
  onCreated?: (name: string) => void;
  onClose: () => void;
}

export function CreateProjectDialog({ cluster, onCreated, onClose }: Props) {
  const { t } = useTranslation();
  const [name, setName] = useState('');
  return (
    <ChangeDialog
      title={t('projects.create')}
      submitLabel={t('common.create')}
      request={(options) => createProject({ path: { cluster }, body: { name: name.trim() }, ...options })}
      onDone={({ created }) => onCreated?.(created?.name ?? name.trim())}
      onClose={onClose}
    >
      <TextField
        name="name"
        label={t('common.name')}
        help={t('projects.nameHelp')}
        required
        value={name}
        onChange={setName}
      />
    </ChangeDialog>
  );
}
