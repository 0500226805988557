import { useTranslation } from 'react-i18next';
import { createRestorePoint } from '../../api';
import { ChangeDialog } from '../../shared/ChangeDialog';
import { TextField } from '../../shared/Field';
import { useForm } from '../../shared/form';
import { useDatabase } from '../context';

export function RestorePointDialog({ onDone, onClose }: { onDone: () => void; onClose: () => void }) {
  const { t } = useTranslation('database');
  const { path } = useDatabase();
  const { values, bind } = useForm({ name: '' });
  const body = { name: values.name.trim() };
  return (
    <ChangeDialog
      title={t('recovery.point.dialog', { name: path.name })}
      description={t('recovery.point.help')}
      submitLabel={t('recovery.point.create')}
      incomplete={!body.name && t('recovery.point.needsName')}
      request={(options) => createRestorePoint({ path, body, ...options })}
      onDone={onDone}
      onClose={onClose}
    >
      <TextField {...bind('name')} label={t('recovery.point.name')} placeholder="before-v42" required />
    </ChangeDialog>
  );
}
