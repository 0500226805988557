import { AlertActionCloseButton, Button } from '@patternfly/react-core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { createToken, listTokens, revokeToken, type Token } from '../api';
import { Alert } from '../shared/Alert';
import { CommandLine } from '../shared/CommandLine';
import { DataTable } from '../shared/DataTable';
import { CheckField, TextField } from '../shared/Field';
import { optional, useForm } from '../shared/form';
import { FormDialog } from '../shared/FormDialog';
import { keys } from '../shared/keys';
import { useApi } from '../shared/queries';
import { QueryState } from '../shared/QueryState';
import { Section } from '../shared/Section';
import { Time } from '../shared/Time';

function CreateTokenDialog({ onCreated, onClose }: { onCreated: (token: Token) => void; onClose: () => void }) {
  const { t } = useTranslation();
  const { values, bind } = useForm({ name: '', expiresIn: '30d', readOnly: false });
  const body = { ...values, name: values.name.trim(), expiresIn: optional(values.expiresIn) };
  return (
    <FormDialog
      title={t('tokens.create')}
      submitLabel={t('common.create')}
      request={() => createToken({ body })}
      onDone={onCreated}
      onClose={onClose}
    >
      <TextField {...bind('name')} label={t('common.name')} help={t('tokens.nameHelp')} required />
      <TextField {...bind('expiresIn')} label={t('tokens.lifetime')} help={t('tokens.lifetimeHelp')} />
      <CheckField {...bind('readOnly')} label={t('tokens.readOnly')} />
    </FormDialog>
  );
}

export function Tokens() {
  const { t } = useTranslation();
  const tokens = useApi(keys.users('me', 'tokens'), (signal) => listTokens({ signal }));
  const [creating, setCreating] = useState(false);
  const [created, setCreated] = useState<Token>();
  const [revoking, setRevoking] = useState<Token>();
  return (
    <Section
      title={t('tokens.title')}
      description={t('tokens.description')}
      actions={
        <Button variant="secondary" onClick={() => setCreating(true)}>
          {t('tokens.create')}
        </Button>
      }
    >
      {created?.secret && (
        <Alert
          variant="success"
          isInline
          component="p"
          role="status"
          title={t('tokens.copyNow')}
          actionClose={
            <AlertActionCloseButton aria-label={t('common.dismiss')} onClose={() => setCreated(undefined)} />
          }
        >
          <div className="upm-stack upm-tight">
            <CommandLine command={created.secret} label={t('tokens.token')} />
            <p>{t('tokens.usage')}</p>
            <CommandLine command={`curl -H "Authorization: Bearer $UPM_TOKEN" ${location.origin}/api/v1/unitsets`} />
          </div>
        </Alert>
      )}
      <QueryState query={tokens} empty={<p className="upm-subtle">{t('tokens.none')}</p>}>
        {({ items }) => (
          <DataTable
            label={t('tokens.title')}
            rows={items}
            rowKey={({ id }) => id}
            columns={[
              { title: t('common.name'), cell: ({ name }) => name },
              {
                title: t('tokens.access'),
                cell: ({ readOnly }) => (readOnly ? t('tokens.readOnly') : t('tokens.readWrite')),
              },
              { title: t('account.created'), cell: (token) => <Time value={token.created} /> },
              { title: t('account.expires'), cell: ({ expires }) => <Time value={expires} /> },
              { title: t('tokens.lastUsed'), cell: ({ lastUsed }) => <Time value={lastUsed} /> },
              {
                title: t('common.actions'),
                kind: 'actions',
                cell: (token) => (
                  <Button variant="link" size="sm" isDanger onClick={() => setRevoking(token)}>
                    {t('common.revoke')}
                  </Button>
                ),
              },
            ]}
          />
        )}
      </QueryState>
      {creating && <CreateTokenDialog onCreated={setCreated} onClose={() => setCreating(false)} />}
      {revoking && (
        <FormDialog
          title={t('tokens.revoke', { name: revoking.name })}
          submitLabel={t('common.revoke')}
          danger
          request={() => revokeToken({ path: { id: revoking.id } })}
          doneMessage={t('tokens.revoked')}
          onDone={() => revoking.id === created?.id && setCreated(undefined)}
          onClose={() => setRevoking(undefined)}
        >
          <p>{t('tokens.revokeHelp')}</p>
        </FormDialog>
      )}
    </Section>
  );
}
