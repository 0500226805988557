import { Button } from '@patternfly/react-core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useParams } from 'react-router';
import { getTicket, type NewDecision, type RunState, type Ticket } from '../api';
import { ActionButton } from '../shared/ActionButton';
import { Alert } from '../shared/Alert';
import { Requirements } from '../shared/ApprovalFields';
import { Diff, SameCommand } from '../shared/CommandLine';
import { keys } from '../shared/keys';
import { PageHeader } from '../shared/PageHeader';
import { useApi } from '../shared/queries';
import { QueryState } from '../shared/QueryState';
import { Section } from '../shared/Section';
import { upmCommand } from '../shared/shellWords';
import { NotFoundPage } from '../shell/ErrorPages';
import { DecisionDialog, RunDialog } from './dialogs';
import { History } from './History';
import { PlanView } from './PlanView';
import { RequestSection } from './RequestSection';
import { RunSteps } from './RunSteps';
import { TicketLabels } from './TicketLabels';
import './tickets.css';
import { Message } from '../shared/Message';

type Action = NewDecision['decision'] | 'cancel' | 'retry';

const VARIANTS: Partial<Record<RunState, 'success' | 'warning' | 'danger'>> = {
  done: 'success',
  failed: 'danger',
  rejected: 'warning',
  cancelled: 'warning',
  expired: 'warning',
};

/** Says what the ticket waits for or how it ended, and what a run that stopped has left behind. */
function Progress({ ticket: { state, message, run } }: { ticket: Ticket }) {
  const { t } = useTranslation('tickets');
  return (
    <div role="status">
      <Alert
        variant={VARIANTS[state] ?? 'info'}
        isInline
        component="p"
        title={
          <span className="upm-message">
            <Message text={run.cancelling ? t('run.cancelling') : message || t(`ticket.state.${state}`)} />
          </span>
        }
      >
        {run.remains.length > 0 && (
          <>
            <strong>{t('run.remains')}</strong>
            <ul className="upm-remains">
              {run.remains.map((text) => (
                <li key={text} className="upm-message">
                  <Message text={text} />
                </li>
              ))}
            </ul>
          </>
        )}
      </Alert>
    </div>
  );
}

/** A ticket can be approved as soon as it exists, even before its run has reached that step. */
const awaitsApproval = ({ state, canDecide, awaitsReview }: Ticket) =>
  state === 'awaitingApproval' || (canDecide && !awaitsReview);

function Actions({
  ticket,
  isUnread,
  onOpen,
}: {
  ticket: Ticket;
  isUnread: boolean;
  onOpen: (action: Action) => void;
}) {
  const { t } = useTranslation('tickets');
  const denied = !ticket.canDecide && (ticket.whyNotDecide ?? t('decide.denied'));
  return (
    <>
      {ticket.awaitsReview && (
        <ActionButton disabledReason={denied} onClick={() => onOpen('review')}>
          {t('decide.review.button')}
        </ActionButton>
      )}
      {awaitsApproval(ticket) && (
        <>
          <ActionButton disabledReason={denied || (isUnread && t('plan.readFirst'))} onClick={() => onOpen('approve')}>
            {t('decide.approve.button')}
          </ActionButton>
          <ActionButton
            variant="secondary"
            isDanger
            disabledReason={!ticket.canReject && denied}
            onClick={() => onOpen('reject')}
          >
            {t('decide.reject.button')}
          </ActionButton>
        </>
      )}
      {ticket.canRetry && <Button onClick={() => onOpen('retry')}>{t('run.retry.button')}</Button>}
      {ticket.canCancel && (
        <ActionButton
          variant="secondary"
          disabledReason={ticket.run.cancelling && t('run.cancelling')}
          onClick={() => onOpen('cancel')}
        >
          {t('run.cancel.button')}
        </ActionButton>
      )}
    </>
  );
}

function PlanSection({ ticket: { plan, planDiff }, onRead }: { ticket: Ticket; onRead?: () => void }) {
  const { t } = useTranslation('tickets');
  return (
    <Section title={t('plan.title')}>
      {(planDiff || onRead) && (
        <Alert
          variant="warning"
          isInline
          component="p"
          role="alert"
          title={onRead ? t('plan.changedWhileOpen') : t('plan.changed')}
        >
          <div className="upm-stack upm-tight">
            {planDiff && <Diff lines={planDiff.trimEnd().split('\n')} label={t('plan.changed')} />}
            {onRead && (
              <div>
                <Button variant="secondary" onClick={onRead}>
                  {t('plan.markRead')}
                </Button>
              </div>
            )}
          </div>
        </Alert>
      )}
      <PlanView plan={plan} />
    </Section>
  );
}

function TicketView({ ticket }: { ticket: Ticket }) {
  const { t } = useTranslation('tickets');
  const [action, setAction] = useState<Action>();
  // Live updates replace the plan on screen. An approval is for the one that the user has read.
  const [readDigest, setReadDigest] = useState(ticket.plan.digest);
  const isUnread = awaitsApproval(ticket) && ticket.canDecide && ticket.plan.digest !== readDigest;
  const hasStarted = ticket.run.steps.some(({ kind, started }) => kind === 'apply' && started);
  const stepsFirst = ticket.state === 'running' || (hasStarted && ticket.state !== 'awaitingApproval');
  const close = () => setAction(undefined);
  return (
    <>
      <PageHeader
        title={ticket.title}
        documentTitle={`#${ticket.number} ${ticket.title}`}
        breadcrumb={`#${ticket.number}`}
        parents={[{ label: t('nav.tickets'), to: '/tickets' }]}
        status={<TicketLabels ticket={ticket} />}
        actions={<Actions ticket={ticket} isUnread={isUnread} onOpen={setAction} />}
      />
      <Progress ticket={ticket} />
      <div className="upm-ticket">
        <div className="upm-stack">
          <RequestSection ticket={ticket} />
          {ticket.approval && (
            <Section title={t('request.approvals')}>
              <Requirements needs={ticket.approval} />
              {ticket.whyNotDecide && (
                <p className="upm-subtle upm-message">
                  <Message text={ticket.whyNotDecide} />
                </p>
              )}
            </Section>
          )}
        </div>
        <div className="upm-stack">
          {stepsFirst && <RunSteps run={ticket.run} />}
          <PlanSection ticket={ticket} onRead={isUnread ? () => setReadDigest(ticket.plan.digest) : undefined} />
          {!stepsFirst && <RunSteps run={ticket.run} />}
        </div>
        <div className="upm-stack">
          <History ticket={ticket} />
          <SameCommand command={upmCommand('ticket', 'show', ticket.number)} />
        </div>
      </div>
      {action === 'cancel' || action === 'retry' ? (
        <RunDialog ticket={ticket} action={action} onClose={close} />
      ) : (
        action && <DecisionDialog ticket={ticket} decision={action} readDigest={readDigest} onClose={close} />
      )}
    </>
  );
}

function TicketLoader({ ticket }: { ticket: number }) {
  const { t } = useTranslation('tickets');
  // Without a cache, the first plan on screen is the current one.
  const query = useApi(keys.tickets(ticket), (signal) => getTicket({ path: { ticket }, signal }), { gcTime: 0 });
  const gone = query.error && [403, 404].includes(query.error.status);
  return (
    <>
      {(!query.data || gone) && (
        <PageHeader title={`#${ticket}`} parents={[{ label: t('nav.tickets'), to: '/tickets' }]} />
      )}
      <QueryState query={query}>{(data) => <TicketView ticket={data} />}</QueryState>
    </>
  );
}

export default function TicketPage() {
  const { number = '' } = useParams();
  return /^\d{1,9}$/.test(number) ? <TicketLoader key={number} ticket={Number(number)} /> : <NotFoundPage />;
}
