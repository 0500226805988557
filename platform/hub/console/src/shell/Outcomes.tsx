import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { useLocation } from 'react-router';
import { keys } from '../shared/keys';
import { ticketPath } from '../shared/paths';
import { getChangeOutcome, getTicket } from '../api';
import { keyOf, unfollow, useFollowedChanges, type FollowedChange } from '../shared/followed';
import { useApi } from '../shared/queries';
import { notify } from '../shared/Toasts';

const VARIANTS = { succeeded: 'success', deferred: 'info', failed: 'danger', unknown: 'warning' } as const;
const QUICK_POLLS = 20;

function Outcome({ change }: { change: FollowedChange }) {
  const { id, summary } = change;
  const { t } = useTranslation();
  const { data, error } = useApi(['outcome', id], (signal) => getChangeOutcome({ path: { id: String(id) }, signal }), {
    refetchInterval: ({ state }) => (state.dataUpdateCount < QUICK_POLLS ? 1000 : 5000),
  });
  useEffect(() => {
    // Another user has signed in.
    if (error?.status === 404) unfollow(change);
    if (!data || data.state === 'running' || !unfollow(change)) return;
    notify({
      variant: VARIANTS[data.state],
      title: t(`change.outcome.${data.state}`),
      detail: `${summary}\n${data.message}`,
      stays: data.state !== 'succeeded',
    });
  }, [data, error, change, summary, t]);
  return null;
}

const ENDS_OF_TICKETS = ['done', 'failed', 'rejected', 'cancelled', 'expired'];

/** The stream announces each change of a ticket. Its own page needs no notice. */
function TicketOutcome({ change }: { change: FollowedChange }) {
  const { t } = useTranslation();
  const ticket = change.id;
  const isShown = useLocation().pathname === ticketPath(ticket);
  const { data, error } = useApi(
    keys.tickets('followed', ticket),
    (signal) => getTicket({ path: { ticket }, signal }),
    {
      gcTime: 0,
    },
  );
  useEffect(() => {
    if (error?.status === 403 || error?.status === 404) unfollow(change);
    if (!data || !ENDS_OF_TICKETS.includes(data.state) || !unfollow(change) || isShown) return;
    notify({
      variant: data.state === 'done' ? 'success' : 'danger',
      title: t(`approval.ended.${data.state}`, { ticket }),
      detail: `${change.summary}\n${data.message}`,
      link: { to: ticketPath(ticket), label: t('approval.openTicket') },
      stays: data.state !== 'done',
    });
  }, [data, error, change, ticket, isShown, t]);
  return null;
}

/** Reports how each of the user's changes has ended, on whichever page they are by then. */
export function Outcomes() {
  return useFollowedChanges().map((change) =>
    change.isTicket ? (
      <TicketOutcome key={keyOf(change)} change={change} />
    ) : (
      <Outcome key={keyOf(change)} change={change} />
    ),
  );
}
