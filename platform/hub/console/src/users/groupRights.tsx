import { Alert } from '@patternfly/react-core';
import { useTranslation } from 'react-i18next';
import type { Group } from '../api';
import { TextField } from '../shared/Field';
import { toList } from '../shared/form';
import { useGroups, useUsers } from './queries';

/** Returns a function that lists what the members of a group may do. */
export function useRightsText() {
  const { t } = useTranslation();
  return ({ rights }: Group) =>
    rights
      .map(({ role, cluster, project, rule }) =>
        rule
          ? t('groups.approves', { rule })
          : t('groups.role', { role: t(`roles.${role}`), place: [cluster, project].filter(Boolean).join(' / ') }),
      )
      .join(t('common.comma')) || t('groups.noRights');
}

/** The groups of a user. It says what each one grants, and which ones a typo would create. */
export function GroupsField(field: { name: string; value: string; onChange: (value: string) => void }) {
  const { t } = useTranslation();
  const groups = useGroups().data?.items;
  const rightsText = useRightsText();
  const describe = (name: string) => {
    const group = groups?.find((one) => one.name === name);
    return group ? (
      t('groups.grants', { name, rights: rightsText(group) })
    ) : (
      <strong>{t('groups.isNew', { name })}</strong>
    );
  };
  const names = groups ? toList(field.value.toLowerCase()).filter((name) => name !== 'users') : [];
  const help = (
    <>
      {t('users.groupsHelp')}
      {names.map((name) => (
        <div key={name}>{describe(name)}</div>
      ))}
    </>
  );
  return <TextField {...field} label={t('users.tabs.groups')} help={help} />;
}

/**
 * Warns of each rule whose group of approvers loses its last member who can sign in.
 *
 * @param membersAfter returns who is in a group after the change
 */
export function LastApproverWarnings({ membersAfter }: { membersAfter: (group: Group) => string[] }) {
  const { t } = useTranslation();
  const disabled = (useUsers().data?.items ?? []).filter((user) => user.disabled).map(({ name }) => name);
  const canApprove = (members: string[]) => members.some((member) => !disabled.includes(member));
  return (useGroups().data?.items ?? [])
    .filter((group) => canApprove(group.members) && !canApprove(membersAfter(group)))
    .flatMap(({ name, rights }) =>
      rights.flatMap(({ rule }) => (rule ? [t('users.lastApprover', { group: name, rule })] : [])),
    )
    .map((warning) => <Alert key={warning} variant="warning" isInline component="p" title={warning} />);
}

/** Returns the members of each group after a user has left all groups but the kept ones. */
export const afterLeaving =
  (user: string, keptGroups: string[]) =>
  ({ name, members }: Group) =>
    members.filter((member) => member !== user || keptGroups.includes(name));
