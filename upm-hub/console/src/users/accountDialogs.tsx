import { useTranslation } from 'react-i18next';
import { changeUser, createUser, deleteUser, revokeUserSessions, type User } from '../api';
import { CheckField, TextField } from '../shared/Field';
import { optional, toList, useForm } from '../shared/form';
import { FormDialog } from '../shared/FormDialog';
import { useNewPassword } from '../shared/newPassword';

interface Props {
  user: User;
  onClose: () => void;
}

export function CreateUserDialog({ onClose }: Omit<Props, 'user'>) {
  const { t } = useTranslation();
  const { values, bind } = useForm({ name: '', displayName: '', groups: '' });
  const { password, mismatch, fields } = useNewPassword();
  const body = {
    name: values.name.trim(),
    displayName: optional(values.displayName),
    groups: toList(values.groups),
    password,
  };
  return (
    <FormDialog
      title={t('users.create')}
      submitLabel={t('common.create')}
      incomplete={mismatch}
      request={() => createUser({ body })}
      doneMessage={t('users.created', { name: body.name })}
      onClose={onClose}
    >
      <TextField {...bind('name')} label={t('login.name')} required />
      <TextField {...bind('displayName')} label={t('users.displayName')} />
      {fields}
      <TextField {...bind('groups')} label={t('users.tabs.groups')} help={t('users.groupsHelp')} />
    </FormDialog>
  );
}

export function EditUserDialog({ user, onClose }: Props) {
  const { t } = useTranslation();
  const isLocal = user.source === 'local';
  const { values, bind } = useForm({
    displayName: user.displayName,
    groups: user.groups.filter(isEditableGroup).join(', '),
    disabled: user.disabled,
    resetPassword: false,
  });
  const { password, mismatch, fields } = useNewPassword();
  const body = {
    displayName: isLocal ? values.displayName.trim() : undefined,
    groups: toList(values.groups),
    disabled: values.disabled,
    password: values.resetPassword ? password : undefined,
  };
  return (
    <FormDialog
      title={t('users.edit', { name: user.name })}
      submitLabel={t('common.save')}
      incomplete={values.resetPassword && mismatch}
      request={() => changeUser({ path: { user: user.name }, body })}
      doneMessage={t('users.saved', { name: user.name })}
      onClose={onClose}
    >
      {isLocal && <TextField {...bind('displayName')} label={t('users.displayName')} />}
      <TextField {...bind('groups')} label={t('users.tabs.groups')} help={t('users.groupsHelp')} />
      <CheckField {...bind('disabled')} label={t('users.disabled')} help={t('users.disabledHelp')} />
      {isLocal && (
        <CheckField {...bind('resetPassword')} label={t('users.resetPassword')} help={t('users.resetPasswordHelp')} />
      )}
      {values.resetPassword && fields}
    </FormDialog>
  );
}

/** Everyone is in the group users, and the provider decides about its own groups. */
const isEditableGroup = (group: string) => group !== 'users' && !group.startsWith('oidc:');

export function SignOutUserDialog({ user: { name }, onClose }: Props) {
  const { t } = useTranslation();
  return (
    <FormDialog
      title={t('users.signOutNamed', { name })}
      submitLabel={t('users.signOut')}
      danger
      request={() => revokeUserSessions({ path: { user: name } })}
      doneMessage={t('users.signedOut', { name })}
      onClose={onClose}
    >
      <p>{t('users.signOutHelp')}</p>
    </FormDialog>
  );
}

export function DeleteUserDialog({ user: { name }, onClose }: Props) {
  const { t } = useTranslation();
  return (
    <FormDialog
      title={t('users.delete', { name })}
      submitLabel={t('common.delete')}
      danger
      request={() => deleteUser({ path: { user: name } })}
      doneMessage={t('users.deleted', { name })}
      onClose={onClose}
    >
      <p>{t('users.deleteHelp')}</p>
    </FormDialog>
  );
}
