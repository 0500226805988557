import { useId } from 'react';
import { useTranslation } from 'react-i18next';
import { grantRole, type NewRoleBinding } from '../api';
import { useAccess } from '../shared/access';
import { ChangeDialog } from '../shared/ChangeDialog';
import { ChoiceField } from '../shared/ChoiceField';
import { SelectField, TextField } from '../shared/Field';
import { useForm } from '../shared/form';
import { useClusters } from '../shared/queries';
import { useGroups, useUsers } from './queries';
import { ROLES } from './roles';

interface Props extends Partial<Pick<NewRoleBinding, 'subjectKind' | 'subject' | 'project'>> {
  onClose: () => void;
}

export function GrantRoleDialog({ subjectKind = 'user', subject = '', project: preferred, onClose }: Props) {
  const { t } = useTranslation();
  const listId = useId();
  const { can, projectsWith } = useAccess();
  const clusters = useClusters().data?.items ?? [];
  const known = { user: useUsers().data?.items, group: useGroups().data?.items };
  const { values, bind } = useForm<Pick<NewRoleBinding, 'subjectKind' | 'subject' | 'role'> & { scope: string }>({
    subjectKind,
    subject,
    scope: '',
    role: 'viewer',
  });
  // A scope is CLUSTER/PROJECT, or CLUSTER alone. The narrow ones come first, so that the default grants little.
  const scopes = [
    ...projectsWith('grantRoles').map(({ cluster, name }) => ({
      value: `${cluster}/${name}`,
      label: clusters.length > 1 ? `${cluster} / ${name}` : name,
    })),
    ...(can('grantRoles') ? clusters : []).map(({ name }) => ({
      value: name,
      label: t('roles.wholeCluster', { cluster: name }),
    })),
  ];
  const scope =
    values.scope || ((scopes.find(({ value }) => value.endsWith(`/${preferred}`)) ?? scopes[0])?.value ?? '');
  const [cluster = '', project] = scope.split('/');
  const body = { cluster, project, role: values.role, subjectKind: values.subjectKind, subject: values.subject.trim() };
  return (
    <ChangeDialog
      title={t('roles.grant')}
      submitLabel={t('roles.grant')}
      incomplete={!scope && t('needs.grantRoles')}
      request={(options) => grantRole({ body, ...options })}
      onClose={onClose}
    >
      <div className="upm-fields">
        <SelectField
          {...bind('subjectKind')}
          label={t('roles.grantTo')}
          options={(['user', 'group'] as const).map((value) => ({ value, label: t(`roles.kinds.${value}`) }))}
        />
        <TextField
          {...bind('subject')}
          label={t('common.name')}
          list={listId}
          required
          help={values.subjectKind === 'group' && t('roles.groupHelp')}
        />
        <SelectField
          {...bind('scope')}
          name={['project', 'cluster']}
          value={scope}
          label={t('common.project')}
          options={scopes}
        />
      </div>
      <datalist id={listId}>
        {known[values.subjectKind]?.map(({ name }) => (
          <option key={name} value={name} />
        ))}
      </datalist>
      <ChoiceField
        {...bind('role')}
        label={t('roles.role')}
        choices={ROLES.map((value) => ({ value, label: t(`roles.${value}`), description: t(`roles.may.${value}`) }))}
      />
    </ChangeDialog>
  );
}
