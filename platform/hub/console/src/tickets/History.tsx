import { Form } from '@patternfly/react-core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { commentOnTicket, type Ticket, type TicketEvent } from '../api';
import { ActionButton } from '../shared/ActionButton';
import { Diff, SameCommand } from '../shared/CommandLine';
import { TextField } from '../shared/Field';

import { refreshAll } from '../shared/queries';
import { ProblemAlert } from '../shared/QueryState';
import { Section } from '../shared/Section';
import { upmCommand } from '../shared/shellWords';
import { Time } from '../shared/Time';
import { useWrite } from '../shared/write';
import { Message } from '../shared/Message';

function Event({ event: { type, time, user, via, text } }: { event: TicketEvent }) {
  const { t } = useTranslation('tickets');
  const token = via?.startsWith('token:') && via.slice('token:'.length).trim();
  return (
    <li>
      <div className="upm-step-title">
        <span className="upm-break">
          <strong>{t(`event.${type}`)}</strong>
          {user && ` · ${user}`}
          {token && <span className="upm-subtle"> {t('history.viaToken', { token })}</span>}
        </span>
        <span className="upm-subtle upm-small">
          <Time value={time} />
        </span>
      </div>
      {type === 'planChanged' && /^[+-]/.test(text) ? (
        <Diff lines={text.trimEnd().split('\n')} label={t('event.planChanged')} />
      ) : (
        text && <p className="upm-message">{user ? text : <Message text={text} />}</p>
      )}
    </li>
  );
}

function CommentForm({ ticket }: { ticket: number }) {
  const { t } = useTranslation('tickets');
  const [draft, setDraft] = useState('');

  const comment = useWrite({
    send: (text: string, headers) => commentOnTicket({ path: { ticket }, body: { text }, headers }),
    onSuccess: (_, sent) => {
      // The user may have begun the next comment meanwhile.
      setDraft((current) => (current.trim() === sent ? '' : current));
      refreshAll();
    },
  });
  const text = draft.trim();
  return (
    <Form
      className="upm-comment"
      onSubmit={(event) => {
        event.preventDefault();
        if (text) comment.mutate(text);
      }}
    >
      <ProblemAlert error={comment.error} />
      <TextField name="text" label={t('history.comment')} rows={2} value={draft} onChange={setDraft} />
      <div>
        <ActionButton
          type="submit"
          variant="secondary"
          isLoading={comment.isPending || undefined}
          disabledReason={!text && t('history.commentMissing')}
        >
          {t('history.addComment')}
        </ActionButton>
      </div>
      {text && <SameCommand command={upmCommand('ticket', 'comment', ticket, text)} />}
    </Form>
  );
}

export function History({ ticket }: { ticket: Ticket }) {
  const { t } = useTranslation('tickets');
  return (
    <Section title={t('history.title')}>
      <ol className="upm-history" aria-label={t('history.title')}>
        {ticket.history.map((event, index) => (
          <Event key={index} event={event} />
        ))}
      </ol>
      <CommentForm ticket={ticket.number} />
    </Section>
  );
}
