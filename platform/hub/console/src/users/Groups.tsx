import { Button, Label } from '@patternfly/react-core';
import PlusIcon from '@patternfly/react-icons/dist/esm/icons/plus-icon';
import UsersIcon from '@patternfly/react-icons/dist/esm/icons/users-icon';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { deleteGroup, setGroupMembers, type Group } from '../api';
import { ActionButton } from '../shared/ActionButton';
import { DataTable } from '../shared/DataTable';
import { TextField } from '../shared/Field';
import { toList } from '../shared/form';
import { FormDialog } from '../shared/FormDialog';
import { Empty, QueryState } from '../shared/QueryState';
import { Section } from '../shared/Section';
import { DeletionAlternatives } from './DeletionAlternatives';
import { GrantRoleDialog } from './GrantRoleDialog';
import { useGroups } from './queries';
import { useDeletion, useEditForm } from '../shared/edit';
import { LastApproverWarnings, useRightsText } from './groupRights';

function GroupDialog({ group, taken, onClose }: { group?: Group; taken: string[]; onClose: () => void }) {
  const { t } = useTranslation();
  const { values, bind, edit } = useEditForm(
    group,
    (saved) => ({
      group: saved?.name ?? '',
      members: saved?.members.join(', ') ?? '',
    }),
    ['members'],
  );
  const name = values.group.trim();
  const members = toList(values.members);

  const exists = !group && taken.includes(name.toLowerCase()) && t('groups.exists', { name });
  return (
    <FormDialog
      title={group ? t('groups.edit', { name }) : t('groups.create')}
      submitLabel={group ? t('common.save') : t('common.create')}
      incomplete={exists || (!group && (!name || members.length === 0) && t('groups.incomplete'))}
      edit={edit}
      request={(headers) => setGroupMembers({ path: { group: name }, body: { members }, headers })}
      doneMessage={t('groups.saved', { name })}
      onClose={onClose}
    >
      {!group && <TextField {...bind('group')} label={t('common.name')} error={exists || undefined} required />}
      <TextField
        {...bind('members')}
        label={t('groups.members')}
        help={t('groups.membersHelp')}
        rows={3}
        required={!group}
      />
      <LastApproverWarnings
        membersAfter={(one) => (one.name === group?.name ? toList(values.members.toLowerCase()) : one.members)}
      />
    </FormDialog>
  );
}

function DeleteGroupDialog({ group, onClose }: { group: Group; onClose: () => void }) {
  const { t } = useTranslation();
  const { name } = group;
  const edit = useDeletion(group);
  const rights = useRightsText()(group);
  const [emptying, setEmptying] = useState(false);
  if (emptying) return <GroupDialog group={group} taken={[]} onClose={onClose} />;
  return (
    <FormDialog
      title={t('groups.delete', { name })}
      submitLabel={t('common.delete')}
      danger
      edit={edit}
      request={(headers) => deleteGroup({ path: { group: name }, headers })}
      doneMessage={t('groups.deleted', { name })}
      onClose={onClose}
    >
      <p>{t('groups.deleteHelp')}</p>
      <p>{t('groups.grants', { name, rights })}</p>
      <DeletionAlternatives subject={name} lockOutLabel={t('groups.editInstead')} onLockOut={() => setEmptying(true)} />
    </FormDialog>
  );
}

export function Groups() {
  const rightsText = useRightsText();
  const [deleting, setDeleting] = useState<Group>();
  const { t } = useTranslation();
  const groups = useGroups();
  const [editing, setEditing] = useState<{ group?: Group }>();
  const [granting, setGranting] = useState<string>();
  const actions = (group: Group) => (
    <>
      <Button variant="link" size="sm" onClick={() => setGranting(group.name)}>
        {t('roles.grant')}
      </Button>
      <ActionButton
        variant="link"
        size="sm"
        disabledReason={group.source === 'oidc' && t('groups.fromProvider')}
        onClick={() => setEditing({ group })}
      >
        {t('common.edit')}
      </ActionButton>
      <ActionButton
        variant="link"
        size="sm"
        isDanger
        disabledReason={group.source === 'oidc' && group.members.length > 0 && t('groups.fromProvider')}
        onClick={() => setDeleting(group)}
      >
        {t('common.delete')}
      </ActionButton>
    </>
  );
  return (
    <Section>
      <div className="upm-row upm-spread">
        <p className="upm-subtle">{t('groups.description')}</p>
        <Button icon={<PlusIcon />} onClick={() => setEditing({})}>
          {t('groups.create')}
        </Button>
      </div>
      <QueryState query={groups} empty={<Empty title={t('groups.none')} icon={UsersIcon} />}>
        {({ items }) => (
          <DataTable
            label={t('users.tabs.groups')}
            rows={items}
            rowKey={({ name }) => name}
            columns={[
              { title: t('common.name'), cell: ({ name }) => <strong>{name}</strong> },
              { title: t('users.source'), cell: ({ source }) => t(`users.sources.${source}`) },
              {
                title: t('groups.members'),
                cell: ({ members }) => members.join(', ') || <Label color="orange">{t('groups.noMembers')}</Label>,
              },
              { title: t('groups.rights'), cell: rightsText },
              { title: t('common.actions'), kind: 'actions', cell: actions },
            ]}
          />
        )}
      </QueryState>
      {editing && (
        <GroupDialog
          group={editing.group}
          taken={groups.data?.items.map(({ name }) => name) ?? []}
          onClose={() => setEditing(undefined)}
        />
      )}
      {deleting && <DeleteGroupDialog group={deleting} onClose={() => setDeleting(undefined)} />}
      {granting && <GrantRoleDialog subjectKind="group" subject={granting} onClose={() => setGranting(undefined)} />}
    </Section>
  );
}
