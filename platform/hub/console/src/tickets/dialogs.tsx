import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { cancelRun, decideTicket, retryRun, type NewDecision, type Ticket } from '../api';
import { Alert } from '../shared/Alert';
import { SameCommand } from '../shared/CommandLine';
import { TextField } from '../shared/Field';
import { optional } from '../shared/form';
import { follow } from '../shared/followed';
import { FormDialog } from '../shared/FormDialog';
import { option, upmCommand } from '../shared/shellWords';
import { Message } from '../shared/Message';

interface Props {
  ticket: Ticket;
  onClose: () => void;
}

interface DecisionProps extends Props {
  decision: NewDecision['decision'];
  /** The digest of the plan that the user has read. The hub refuses the approval if the plan is another one. */
  readDigest: string;
}

export function DecisionDialog({ ticket, decision, readDigest, onClose }: DecisionProps) {
  const { t } = useTranslation('tickets');
  const [text, setText] = useState('');
  const { number } = ticket;
  const body = { decision, digest: decision === 'approve' ? readDigest : undefined, comment: optional(text) };
  const outdated = decision === 'approve' && ticket.plan.digest !== readDigest && t('decide.outdated');
  const commentMissing = decision === 'reject' && !body.comment && t('decide.commentMissing');
  return (
    <FormDialog
      title={t(`decide.${decision}.title`, { number })}
      size="medium"
      submitLabel={t(`decide.${decision}.button`)}
      danger={decision === 'reject' || (decision === 'approve' && ticket.mayLoseData)}
      incomplete={outdated || commentMissing}
      request={(headers) => decideTicket({ path: { ticket: number }, body, headers })}
      doneMessage={t(`decide.${decision}.done`, { number })}
      onClose={onClose}
    >
      {outdated && <Alert variant="warning" isInline component="p" role="alert" title={outdated} />}
      <div className="upm-stack upm-tight">
        {/* The requester chooses the title, so this quotes the plan instead. */}
        <p className="upm-message upm-lead">
          <Message text={ticket.plan.summary} />
        </p>
        <p className="upm-subtle">{t(`decide.${decision}.help`, { requester: ticket.requester })}</p>
      </div>
      {decision === 'approve' && ticket.mayLoseData && (
        <Alert variant="danger" isInline component="p" title={t('change.mayLoseData')} />
      )}
      <TextField
        name="comment"
        label={t('history.comment')}
        rows={2}
        required={decision === 'reject'}
        value={text}
        onChange={setText}
      />
      <SameCommand
        command={upmCommand('ticket', decision, number, option('--digest', body.digest), option('--comment', text))}
      />
    </FormDialog>
  );
}

const RUN_REQUESTS = { cancel: cancelRun, retry: retryRun };

export function RunDialog({
  ticket: { number, title },
  action,
  onClose,
}: Props & { action: keyof typeof RUN_REQUESTS }) {
  const { t } = useTranslation('tickets');
  return (
    <FormDialog
      title={t(`run.${action}.title`, { number })}
      submitLabel={t(`run.${action}.button`)}
      closeLabel={t('common.close')}
      danger={action === 'cancel'}
      request={(headers) => RUN_REQUESTS[action]({ path: { ticket: number }, headers })}
      onDone={() => action === 'retry' && follow({ id: number, summary: title, isTicket: true })}
      onClose={onClose}
    >
      <p>{t(`run.${action}.help`)}</p>
      <SameCommand command={upmCommand('ticket', action, number)} />
    </FormDialog>
  );
}
