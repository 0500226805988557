import { Button, Form, Spinner } from '@patternfly/react-core';
import FileCodeIcon from '@patternfly/react-icons/dist/esm/icons/file-code-icon';
import { keepPreviousData } from '@tanstack/react-query';
import { useEffect, useEffectEvent, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useNavigate, useSearchParams } from 'react-router';
import { createTicket, type NewTicket, type Ticket, type TicketPreview, type Workflow } from '../api';
import { useIncomplete, type ValueProps } from '../forms/fieldState';
import { ScalarField } from '../forms/ScalarFields';
import { isEmpty, type Schema } from '../forms/schema';
import { SchemaForm } from '../forms/SchemaForm';
import { ActionButton } from '../shared/ActionButton';
import { findMissingReason, NO_JUSTIFICATION, requestLabel, toJustificationFields } from '../shared/approval';
import { ApprovalFields } from '../shared/ApprovalFields';

import { SameCommand } from '../shared/CommandLine';
import { FieldErrors, TextField } from '../shared/Field';
import { optional, useForm } from '../shared/form';

import { LinkButton } from '../shared/LinkButton';
import { ticketPath } from '../shared/paths';
import { refreshAll, useApi } from '../shared/queries';
import { Empty, ProblemAlert } from '../shared/QueryState';
import { Section } from '../shared/Section';
import { option, upmCommand } from '../shared/shellWords';
import { notify } from '../shared/Toasts';
import { follow } from '../shared/followed';
import { useSettled } from '../shared/useSettled';
import { clearStalePicks, fromUrlParameters, publicEntries, toUrlParameters } from './parameters';
import { NamesakePicker, PickerField, TimeField } from './pickers';
import { PlanView } from './PlanView';
import { useWorkflowText } from './workflowText';
import { useIsMounted, useWrite } from '../shared/write';

/** Plans the request whenever the user pauses typing. `current` is the preview of the current input, once it is there. */
function usePreview(request: NewTicket | undefined) {
  const { settled, isSettled } = useSettled({ request });
  const query = useApi(
    ['dry-run', settled],
    (signal) =>
      createTicket({ body: settled.request!, query: { dryRun: true }, signal }) as Promise<{ data: TicketPreview }>,
    { enabled: Boolean(settled.request), placeholderData: keepPreviousData, gcTime: 0 },
  );
  const isBusy = Boolean(request) && (!isSettled || query.isFetching);
  return { query, isBusy, current: request && !isBusy && !query.error ? query.data : undefined };
}

function useCreateTicket(onStale: () => void) {
  const { t } = useTranslation('tickets');
  const navigate = useNavigate();

  const isOpen = useIsMounted();
  return useWrite({
    send: async ({ body, preview }: { body: NewTicket; preview: TicketPreview }, headers) => {
      const query = { confirm: preview.plan.confirmation, reviewed: preview.plan.digest };
      return (await createTicket({ body, query, headers })).data as Ticket;
    },
    planOf: ({ preview }) => preview,
    onError: ({ reason }) => {
      if (reason === 'stale') onStale();
    },
    onSuccess: ({ number, title }) => {
      follow({ id: number, summary: title, isTicket: true });
      notify({ variant: 'info', title: t('approval.created', { ticket: number }) });
      refreshAll();
      if (isOpen()) void navigate(ticketPath(number));
    },
  });
}

/** Holds the parameters, and keeps them in the URL. */
function useParameters(workflow: string, schema: Schema) {
  const [params, setParams] = useSearchParams();
  const [values, setValues] = useState(() => fromUrlParameters(schema, params));
  const search = useSettled(toUrlParameters(workflow, schema, values).toString()).settled;
  const updateUrl = useEffectEvent(() => {
    // The user may be on the way to another page.
    if (location.pathname === '/tickets/new') setParams(search, { replace: true });
  });
  useEffect(() => updateUrl(), [search]);
  return [values, (next: typeof values) => setValues(clearStalePicks(schema, values, next))] as const;
}

function commandOf(schema: Schema, body: NewTicket) {
  const shown = publicEntries(schema, body.parameters);
  const hidden = Object.keys(body.parameters).filter((name) => !shown.some(([other]) => other === name));
  return upmCommand(
    ['ticket', 'create', body.workflow],
    shown.map((pair) => ['--set', pair.join('=')]),
    hidden.map((name) => ['--set-file', `${name}=FILE`]),
    option('--title', body.title),
    option('--reason', body.reason),
    option('--not-before', body.notBefore),
    body.emergency && '--emergency',
  );
}

function Preview({
  preview: { query, isBusy },
  incomplete,
}: {
  preview: ReturnType<typeof usePreview>;
  incomplete: string | false;
}) {
  const { t } = useTranslation('tickets');
  return (
    <Section
      title={t('plan.title')}
      description={t('new.previewHelp')}
      actions={isBusy && <Spinner size="md" aria-label={t('common.loading')} />}
    >
      {incomplete ? (
        <Empty title={t('new.previewEmpty')} icon={FileCodeIcon}>
          {incomplete}
        </Empty>
      ) : query.error ? (
        <>
          <ProblemAlert error={query.error} />
          <div>
            <Button variant="secondary" onClick={() => void query.refetch()}>
              {t('common.retry')}
            </Button>
          </div>
        </>
      ) : (
        query.data && <PlanView plan={query.data.plan} />
      )}
    </Section>
  );
}

export function TicketForm({ workflow }: { workflow: Workflow }) {
  const { t } = useTranslation('tickets');
  const schema = useWorkflowText().schemaOf(workflow);
  const [parameters, setParameters] = useParameters(workflow.name, schema);
  const { values, bind } = useForm({ title: '', notBefore: '', confirm: '' });
  const justification = useForm(NO_JUSTIFICATION);
  const incomplete = useIncomplete(schema, parameters);
  const request = { workflow: workflow.name, parameters, notBefore: optional(values.notBefore) };
  const preview = usePreview(incomplete ? undefined : request);
  const create = useCreateTicket(() => void preview.query.refetch());

  // The previous preview stays on screen while the next one is made, so that fields don't vanish under the cursor.
  const shown = incomplete ? undefined : preview.query.data;
  const needs = shown?.approval;
  const confirmation = shown?.plan.confirmation;
  const body = { ...request, title: optional(values.title), ...toJustificationFields(needs, justification.values) };
  const errors = incomplete ? [] : ((create.error ?? preview.query.error)?.errors ?? []);
  const findObstacle = () => {
    if (!preview.current) return preview.isBusy ? 'create.checking' : 'create.fixFirst';
    if (confirmation && values.confirm.trim() !== confirmation) return 'change.typeToConfirm';
    return findMissingReason(needs, justification.values);
  };
  const obstacle = findObstacle();
  const disabledReason = incomplete || (obstacle && t(obstacle, { text: confirmation }));
  const label =
    requestLabel(needs, justification.values) ??
    (body.notBefore ? 'approval.schedule' : shown ? 'new.runNow' : 'new.submit');
  const changeParameters = (next: typeof parameters) => {
    if (create.isError) create.reset();
    setParameters(next);
  };
  const renderField = (field: ValueProps) => {
    if (field.schema['x-picker']) return <PickerField {...field} values={parameters} />;
    // A time is typed as text, because a point-in-time restore needs fractions of a second.
    return field.schema.format === 'date-time' && <ScalarField {...field} placeholder="2027-03-01T22:00:00Z" />;
  };

  return (
    <div className="upm-ticket">
      <Form
        className="upm-card upm-ticket-form"
        onSubmit={(event) => {
          event.preventDefault();
          if (!disabledReason && preview.current) create.mutate({ body, preview: preview.current });
        }}
      >
        {!isEmpty(schema.properties) && (
          <SchemaForm {...{ schema, errors, renderField }} value={parameters} onChange={changeParameters} />
        )}
        <NamesakePicker schema={schema} values={parameters} onChange={changeParameters} />
        <FieldErrors value={errors}>
          <TextField {...bind('title')} label={t('new.ticketTitle')} placeholder={shown?.plan.summary} />
          <TimeField {...bind('notBefore')} label={t('request.notBefore')} help={t('new.notBeforeHelp')} />
          <ApprovalFields needs={needs} form={justification} />
          {confirmation && <TextField {...bind('confirm')} label={t('change.typeToConfirm', { text: confirmation })} />}
        </FieldErrors>
        <ProblemAlert error={create.error} />
        <div className="upm-row">
          <ActionButton
            type="submit"
            variant={
              body.emergency || shown?.plan.changes.some(({ mayLoseData }) => mayLoseData) ? 'danger' : 'primary'
            }
            isLoading={create.isPending || undefined}
            disabledReason={disabledReason}
          >
            {t(label)}
          </ActionButton>
          <LinkButton variant="link" to="/tickets">
            {t('common.cancel')}
          </LinkButton>
        </div>
        <SameCommand command={commandOf(schema, body)} />
      </Form>
      <Preview preview={preview} incomplete={incomplete} />
    </div>
  );
}
