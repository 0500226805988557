import { useTranslation } from 'react-i18next';
import { changeUser, createUser, deleteUser, revokeUserSessions, type User } from '../api';
import { Alert } from '../shared/Alert';
import { CheckField, FieldErrors, TextField } from '../shared/Field';
import { optional, toList, useForm } from '../shared/form';
import { FormDialog } from '../shared/FormDialog';
import { useNewPassword } from '../shared/newPassword';
import { use, useState } from 'react';
import { useDeletion, useEditForm } from '../shared/edit';
import { fieldMessages } from '../shared/problem';
import { DeletionAlternatives } from './DeletionAlternatives';
import { afterLeaving, GroupsField, LastApproverWarnings } from './groupRights';

interface Props {
  user: User;
  onClose: () => void;
}

/** Appears once the hub has asked for a confirmation. */
function ConfirmationOnRequest({
  text,
  ...field
}: {
  text: string;
  name: string;
  value: string;
  onChange: (value: string) => void;
}) {
  const { t } = useTranslation();
  const isRequested = fieldMessages(use(FieldErrors), field.name).length > 0;
  return (isRequested || field.value) && <TextField {...field} name={[]} label={t('change.typeToConfirm', { text })} />;
}

export function CreateUserDialog({ onClose }: Omit<Props, 'user'>) {
  const { t } = useTranslation();
  const { values, bind } = useForm({ name: '', displayName: '', groups: '', confirm: '' });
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
      request={(headers) => createUser({ body, query: { confirm: optional(values.confirm) }, headers })}
      doneMessage={t('users.created', { name: body.name })}
      onClose={onClose}
    >
      <TextField {...bind('name')} label={t('login.name')} required />
      <TextField {...bind('displayName')} label={t('users.displayName')} />
      {fields}
      <GroupsField {...bind('groups')} />
      <ConfirmationOnRequest {...bind('confirm')} text={body.name} />
    </FormDialog>
  );
}

export function EditUserDialog({ user, onClose }: Props) {
  const { t } = useTranslation();
  const isLocal = user.source === 'local';
  const { values, bind, edit } = useEditForm(
    user,
    ({ displayName, groups, disabled }) => ({
      displayName,
      groups: groups.filter(isEditableGroup).join(', '),
      disabled,
      resetPassword: false,
    }),
    ['groups'],
  );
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
      edit={edit}
      request={(headers) => changeUser({ path: { user: user.name }, body, headers })}
      doneMessage={t('users.saved', { name: user.name })}
      onClose={onClose}
    >
      {isLocal && <TextField {...bind('displayName')} label={t('users.displayName')} />}
      <GroupsField {...bind('groups')} />
      <CheckField {...bind('disabled')} label={t('users.disabled')} help={t('users.disabledHelp')} />
      {isLocal && (
        <CheckField {...bind('resetPassword')} label={t('users.resetPassword')} help={t('users.resetPasswordHelp')} />
      )}
      {values.resetPassword && fields}
      <LastApproverWarnings
        membersAfter={afterLeaving(
          user.name,
          values.disabled
            ? []
            : [...toList(values.groups.toLowerCase()), ...user.groups.filter((group) => !isEditableGroup(group))],
        )}
      />
    </FormDialog>
  );
}

/** Everyone is in the group users, and the provider decides about its own groups. */
const isEditableGroup = (group: string) => group !== 'users' && !group.startsWith('oidc:');

export function SignOutUserDialog({ user, onClose }: Props) {
  const { name } = user;
  const { t } = useTranslation();
  return (
    <FormDialog
      title={t('users.signOutNamed', { name })}
      submitLabel={t('users.signOut')}
      danger
      request={(headers) => revokeUserSessions({ path: { user: name }, headers })}
      doneMessage={t('users.signedOut', { name })}
      onClose={onClose}
    >
      <p>{t('users.signOutHelp')}</p>
    </FormDialog>
  );
}

export function DeleteUserDialog({ user, onClose }: Props) {
  const { name } = user;
  const { t } = useTranslation();
  const edit = useDeletion(user);
  const [disabling, setDisabling] = useState(false);
  if (disabling) return <EditUserDialog user={user} onClose={onClose} />;
  return (
    <FormDialog
      title={t('users.delete', { name })}
      submitLabel={t('common.delete')}
      danger
      edit={edit}
      request={(headers) => deleteUser({ path: { user: name }, headers })}
      doneMessage={t('users.deleted', { name })}
      onClose={onClose}
    >
      <p>{t('users.deleteHelp')}</p>
      {user.source === 'oidc' && (
        <Alert variant="warning" isInline component="p" title={t('users.mayReturn', { name })} />
      )}
      <LastApproverWarnings membersAfter={afterLeaving(name, [])} />
      <DeletionAlternatives
        subject={name}
        lockOutLabel={t('users.disableInstead')}
        onLockOut={() => setDisabling(true)}
      />
    </FormDialog>
  );
}
