import { Button, Label } from '@patternfly/react-core';
import PlusIcon from '@patternfly/react-icons/dist/esm/icons/plus-icon';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { User } from '../api';
import { ActionButton } from '../shared/ActionButton';
import { DataTable } from '../shared/DataTable';
import { matchesWords } from '../shared/filter';
import { NONE } from '../shared/format';
import { useSession } from '../shared/queries';
import { Empty, QueryState } from '../shared/QueryState';
import { Section } from '../shared/Section';
import { Time } from '../shared/Time';
import { SearchBox, useUrlState } from '../shared/Toolbar';
import { CreateUserDialog, DeleteUserDialog, EditUserDialog, SignOutUserDialog } from './accountDialogs';
import { GrantRoleDialog } from './GrantRoleDialog';
import { useUsers } from './queries';

const GrantToUserDialog = ({ user, onClose }: { user: User; onClose: () => void }) => (
  <GrantRoleDialog subject={user.name} onClose={onClose} />
);

const DIALOGS = {
  grant: GrantToUserDialog,
  edit: EditUserDialog,
  signOut: SignOutUserDialog,
  delete: DeleteUserDialog,
};

export function Accounts() {
  const { t } = useTranslation();
  const me = useSession().data?.user?.name;
  const search = useUrlState().bind('q');
  const users = useUsers();
  const [creating, setCreating] = useState(false);
  const [open, setOpen] = useState<{ dialog: keyof typeof DIALOGS; user: User }>();
  const OpenDialog = open && DIALOGS[open.dialog];
  const rows =
    users.data?.items.filter((user) => matchesWords(search.value, user.name, user.displayName, ...user.groups)) ?? [];
  const actions = (user: User) => (
    <>
      <Button variant="link" size="sm" onClick={() => setOpen({ dialog: 'grant', user })}>
        {t('roles.grant')}
      </Button>
      <Button variant="link" size="sm" onClick={() => setOpen({ dialog: 'edit', user })}>
        {t('common.edit')}
      </Button>
      <Button variant="link" size="sm" onClick={() => setOpen({ dialog: 'signOut', user })}>
        {t('users.signOut')}
      </Button>
      <ActionButton
        variant="link"
        size="sm"
        isDanger
        disabledReason={user.name === me && t('users.notYourself')}
        onClick={() => setOpen({ dialog: 'delete', user })}
      >
        {t('common.delete')}
      </ActionButton>
    </>
  );
  return (
    <Section>
      <div className="upm-toolbar">
        <SearchBox {...search} label={t('users.search')} />
        <Button icon={<PlusIcon />} onClick={() => setCreating(true)}>
          {t('users.create')}
        </Button>
      </div>
      <QueryState query={users} isEmpty={() => rows.length === 0} empty={<Empty title={t('common.noMatch')} />}>
        {() => (
          <DataTable
            label={t('users.tabs.accounts')}
            rows={rows}
            rowKey={({ name }) => name}
            columns={[
              {
                title: t('login.name'),
                cell: ({ name, displayName }) => (
                  <>
                    <strong>{name}</strong>
                    {displayName !== name && <div className="upm-subtle upm-small upm-break">{displayName}</div>}
                  </>
                ),
              },
              {
                title: t('common.status'),
                cell: ({ disabled }) => (
                  <Label color={disabled ? 'grey' : 'green'}>
                    {disabled ? t('users.disabled') : t('users.enabled')}
                  </Label>
                ),
              },
              { title: t('users.source'), cell: ({ source }) => t(`users.sources.${source}`) },
              { title: t('users.tabs.groups'), cell: ({ groups }) => groups.join(', ') || NONE },
              { title: t('users.lastLogin'), cell: ({ lastLogin }) => <Time value={lastLogin} /> },
              { title: t('common.actions'), kind: 'actions', cell: actions },
            ]}
          />
        )}
      </QueryState>
      {creating && <CreateUserDialog onClose={() => setCreating(false)} />}
      {OpenDialog && <OpenDialog user={open.user} onClose={() => setOpen(undefined)} />}
    </Section>
  );
}
