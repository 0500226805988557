import { Label } from '@patternfly/react-core';
import BellIcon from '@patternfly/react-icons/dist/esm/icons/bell-icon';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { deleteWebhook, listWebhooks, saveWebhook, testWebhook, type TicketEventType, type Webhook } from '../api';
import { DataTable } from '../shared/DataTable';
import { TextField } from '../shared/Field';
import { optional } from '../shared/form';
import { FormDialog } from '../shared/FormDialog';
import { keys } from '../shared/keys';
import { refreshAll, useApi } from '../shared/queries';
import { Empty, QueryState } from '../shared/QueryState';
import { Section } from '../shared/Section';
import { upmCommand } from '../shared/shellWords';
import { Time } from '../shared/Time';
import { notify } from '../shared/Toasts';
import { ApplyCommand, ChecksField, DeleteDialog, ListHeader, RowButton, useNameProblem } from './controls';
import { Message } from '../shared/Message';
import { useWrite } from '../shared/write';
import { ActionButton } from '../shared/ActionButton';
import { useEditForm } from '../shared/edit';

const EVENTS: TicketEventType[] = [
  'requested',
  'planChanged',
  'approved',
  'rejected',
  'commented',
  'emergency',
  'reviewed',
  'running',
  'notified',
  'done',
  'failed',
  'cancelled',
  'expired',
  'retried',
];

const isEveryEvent = (events: TicketEventType[]) => events.length === 0 || events.length === EVENTS.length;

function WebhookDialog({ webhook, taken, onClose }: { webhook?: Webhook; taken: string[]; onClose: () => void }) {
  const { t } = useTranslation('approvals');
  const { values, bind, edit } = useEditForm(webhook, (saved) => ({
    name: saved?.name ?? '',
    url: '',
    secret: '',
    events: !saved || isEveryEvent(saved.events) ? [] : saved.events,
  }));
  const name = values.name.trim();
  const { error, incomplete } = useNameProblem(name, webhook ? [] : taken);
  const body = { url: optional(values.url), secret: values.secret || undefined, events: values.events };
  return (
    <FormDialog
      title={webhook ? t('webhooks.edit', { name }) : t('webhooks.add')}
      size="medium"
      submitLabel={t('common.save')}
      incomplete={incomplete}
      edit={edit}
      request={(headers) => saveWebhook({ path: { id: name }, body, headers })}
      doneMessage={t('saved', { name })}
      onClose={onClose}
    >
      {!webhook && (
        <TextField {...bind('name')} name={['name', 'id']} label={t('common.name')} error={error} required />
      )}
      <TextField
        {...bind('url')}
        label="URL"
        placeholder={webhook && `${webhook.origin}/…`}
        help={webhook ? t('webhooks.keep') : t('webhooks.urlHelp')}
        required={!webhook}
      />
      <TextField
        {...bind('secret')}
        label={t('webhooks.secret')}
        type="password"
        autoComplete="new-password"
        help={webhook?.signed ? t('webhooks.keep') : t('webhooks.secretHelp')}
      />
      <ChecksField
        {...bind('events')}
        label={t('webhooks.events')}
        help={t('webhooks.eventsHelp')}
        options={EVENTS.map((value) => ({ value, label: t(`tickets:event.${value}`) }))}
      />
      <ApplyCommand
        kind="webhooks"
        file={{ name, ...body, url: body.url && '(hidden)', secret: body.secret && '(hidden)' }}
      />
    </FormDialog>
  );
}

function TestButton({ name }: { name: string }) {
  const { t } = useTranslation('approvals');
  const test = useWrite({
    send: async () => (await testWebhook({ path: { id: name } })).data,
    onSuccess: ({ succeeded, message }) => {
      const title = succeeded ? t('webhooks.testDelivered', { name }) : t('webhooks.testFailed', { name });
      notify({ variant: succeeded ? 'success' : 'danger', title, detail: message });
      refreshAll();
    },
    onError: (error) => notify({ variant: 'danger', title: t('problem.title.other'), detail: error.message }),
  });
  return (
    <ActionButton
      title={upmCommand('ticket', 'webhooks', 'test', name)}
      variant="link"
      size="sm"
      isLoading={test.isPending || undefined}
      onClick={() => test.mutate()}
    >
      {t('webhooks.test')}
    </ActionButton>
  );
}

function LastDelivery({ webhook: { lastDelivery, pending } }: { webhook: Webhook }) {
  const { t } = useTranslation('approvals');
  return (
    <>
      {lastDelivery ? (
        <>
          <div className="upm-row">
            <Label color={lastDelivery.succeeded ? 'green' : 'red'}>
              {t(`audit.outcomes.${lastDelivery.succeeded ? 'succeeded' : 'failed'}`)}
            </Label>
            <Time value={lastDelivery.time} />
          </div>
          <p className="upm-message upm-small upm-wide-cell">
            <Message text={lastDelivery.message} />
          </p>
        </>
      ) : (
        <span className="upm-subtle">{t('webhooks.noDelivery')}</span>
      )}
      {pending > 0 && <p className="upm-small">{t('webhooks.pending', { count: pending })}</p>}
    </>
  );
}

export function Webhooks() {
  const { t } = useTranslation('approvals');
  const webhooks = useApi(keys.approvals('webhooks'), (signal) => listWebhooks({ signal }));
  const [editing, setEditing] = useState<{ webhook?: Webhook }>();
  const [deleting, setDeleting] = useState<Webhook>();
  const eventsText = ({ events }: Webhook) =>
    isEveryEvent(events)
      ? t('ticket.views.all')
      : events.map((event) => t(`tickets:event.${event}`)).join(t('common.comma'));
  const actions = (webhook: Webhook) => (
    <>
      <TestButton name={webhook.name} />
      <RowButton label={t('common.edit')} onClick={() => setEditing({ webhook })} />
      <RowButton label={t('common.delete')} isDanger onClick={() => setDeleting(webhook)} />
    </>
  );
  return (
    <Section>
      <ListHeader kind="webhooks" onAdd={() => setEditing({})} />
      <QueryState query={webhooks} empty={<Empty title={t('webhooks.none')} icon={BellIcon} />}>
        {({ items }) => (
          <DataTable
            label={t('webhooks.title')}
            rows={items}
            rowKey={({ name }) => name}
            columns={[
              { title: t('common.name'), cell: ({ name }) => <strong className="upm-nowrap">{name}</strong> },
              { title: t('webhooks.receiver'), cell: ({ origin }) => origin },
              { title: t('webhooks.signed'), cell: ({ signed }) => (signed ? t('common.yes') : t('common.no')) },
              { title: t('webhooks.events'), cell: eventsText },
              { title: t('webhooks.lastDelivery'), cell: (webhook) => <LastDelivery webhook={webhook} /> },
              { title: t('common.actions'), kind: 'actions', cell: actions },
            ]}
          />
        )}
      </QueryState>
      {editing && (
        <WebhookDialog
          webhook={editing.webhook}
          taken={webhooks.data?.items.map(({ name }) => name) ?? []}
          onClose={() => setEditing(undefined)}
        />
      )}
      {deleting && (
        <DeleteDialog kind="webhooks" item={deleting} remove={deleteWebhook} onClose={() => setDeleting(undefined)} />
      )}
    </Section>
  );
}
