import { useId } from 'react';
import { useTranslation } from 'react-i18next';
import { grantRole, type NewRoleBinding } from '../api';
import { useAccess } from '../shared/access';
import { ChangeDialog } from '../shared/ChangeDialog';
import { ChoiceField } from '../shared/ChoiceField';
import { ClusterField, useDefaultCluster } from '../shared/ClusterChoice';
import { useClusterDenial } from '../shared/clusters';
import { SelectField, TextField } from '../shared/Field';
import { useForm } from '../shared/form';
import { toOptions } from '../shared/Toolbar';
import { useGroups, useUsers } from './queries';
import { ROLES } from './roles';

interface Props extends Partial<Pick<NewRoleBinding, 'subjectKind' | 'subject' | 'cluster' | 'project'>> {
  onClose: () => void;
}

/** Stands for the whole cluster. It can't be the name of a project. */
const ALL_PROJECTS = '*';

export function GrantRoleDialog({ subjectKind = 'user', subject = '', onClose, ...preferred }: Props) {
  const { t } = useTranslation();
  const listId = useId();
  const known = { user: useUsers().data?.items, group: useGroups().data?.items };
  const { values, bind } = useForm<Omit<NewRoleBinding, 'project'> & { project: string }>({
    subjectKind,
    subject,
    cluster: preferred.cluster ?? '',
    project: preferred.project ?? '',
    role: 'viewer',
  });
  const defaultCluster = useDefaultCluster();
  const cluster = values.cluster || defaultCluster;
  const { can, projectsWith } = useAccess(cluster || undefined);
  const unreachable = useClusterDenial()(cluster);
  // The projects come first, so that the default grants little.
  const scopes = [
    ...toOptions(projectsWith('grantRoles').flatMap((project) => (project.cluster === cluster ? project.name : []))),
    ...(can('grantRoles') ? [{ value: ALL_PROJECTS, label: t('roles.wholeCluster', { cluster }) }] : []),
  ];
  const scope = (scopes.find(({ value }) => value === values.project) ?? scopes[0])?.value ?? '';
  const project = scope === ALL_PROJECTS ? undefined : scope;
  const body = { ...values, cluster, project, subject: values.subject.trim() };
  return (
    <ChangeDialog
      title={t('roles.grant')}
      submitLabel={t('roles.grant')}
      incomplete={unreachable || (!scope && t('needs.grantRoles'))}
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
        <ClusterField {...bind('cluster')} value={cluster} />
        <SelectField {...bind('project')} value={scope} label={t('common.project')} options={scopes} />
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
