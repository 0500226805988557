import { Button, Label } from '@patternfly/react-core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { changePassword, listSessions, revokeSession, type BrowserSession } from '../api';
import { ActionButton } from '../shared/ActionButton';
import { DataTable } from '../shared/DataTable';
import { TextField } from '../shared/Field';
import { FormDialog } from '../shared/FormDialog';
import { keys } from '../shared/keys';
import { useNewPassword } from '../shared/newPassword';
import { PageHeader } from '../shared/PageHeader';
import { useApi, useSession } from '../shared/queries';
import { QueryState } from '../shared/QueryState';
import { Facts, Section } from '../shared/Section';
import { Time } from '../shared/Time';
import { Tokens } from './Tokens';

function PasswordDialog({ onClose }: { onClose: () => void }) {
  const { t } = useTranslation();
  const [currentPassword, setCurrentPassword] = useState('');
  const { password, mismatch, fields } = useNewPassword();
  return (
    <FormDialog
      title={t('password.change')}
      submitLabel={t('password.change')}
      incomplete={mismatch}
      request={() => changePassword({ body: { currentPassword, password } })}
      doneMessage={t('password.changed')}
      onClose={onClose}
    >
      <TextField
        name="currentPassword"
        label={t('password.current')}
        type="password"
        autoComplete="current-password"
        required
        value={currentPassword}
        onChange={setCurrentPassword}
      />
      {fields}
    </FormDialog>
  );
}

function Sessions() {
  const { t } = useTranslation();
  const sessions = useApi(keys.users('me', 'sessions'), (signal) => listSessions({ signal }));
  const [ending, setEnding] = useState<BrowserSession>();
  return (
    <Section title={t('account.sessions')}>
      <QueryState query={sessions}>
        {({ items }) => (
          <DataTable
            label={t('account.sessions')}
            rows={items}
            rowKey={({ id }) => id}
            columns={[
              {
                title: t('common.address'),
                cell: ({ address, current }) => (
                  <span className="upm-row">
                    {address}
                    {current && (
                      <Label isCompact color="blue">
                        {t('account.thisBrowser')}
                      </Label>
                    )}
                  </span>
                ),
              },
              { title: t('account.signedIn'), cell: ({ created }) => <Time value={created} /> },
              { title: t('account.expires'), cell: ({ expires }) => <Time value={expires} /> },
              {
                title: t('common.actions'),
                kind: 'actions',
                cell: (session) =>
                  !session.current && (
                    <Button variant="link" size="sm" isDanger onClick={() => setEnding(session)}>
                      {t('account.endSession')}
                    </Button>
                  ),
              },
            ]}
          />
        )}
      </QueryState>
      {ending && (
        <FormDialog
          title={t('account.endSession')}
          submitLabel={t('account.endSession')}
          danger
          request={() => revokeSession({ path: { id: ending.id } })}
          doneMessage={t('account.sessionEnded')}
          onClose={() => setEnding(undefined)}
        >
          <p>{t('account.endSessionHelp', { address: ending.address })}</p>
        </FormDialog>
      )}
    </Section>
  );
}

export default function AccountPage() {
  const { t } = useTranslation();
  const user = useSession().data?.user;
  const [changingPassword, setChangingPassword] = useState(false);
  if (!user) return null;
  return (
    <>
      <PageHeader title={t('nav.account')} />
      <Section
        title={t('account.profile')}
        actions={
          <ActionButton
            variant="secondary"
            disabledReason={user.source === 'oidc' && t('password.atProvider')}
            onClick={() => setChangingPassword(true)}
          >
            {t('password.change')}
          </ActionButton>
        }
      >
        <Facts
          items={[
            [t('login.name'), user.name],
            [t('users.displayName'), user.displayName],
            [t('users.source'), t(`users.sources.${user.source}`)],
            [t('users.tabs.groups'), user.groups.join(', ')],
            [t('account.hubVersion'), user.hubVersion],
            ['REST API', <a href="/api/v1/openapi.yaml">openapi.yaml</a>],
          ]}
        />
      </Section>
      <Tokens />
      <Sessions />
      {changingPassword && <PasswordDialog onClose={() => setChangingPassword(false)} />}
    </>
  );
}
