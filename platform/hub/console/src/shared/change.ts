import { useTranslation } from 'react-i18next';
import { useNavigate } from 'react-router';
import type { Change } from '../api';
import { toJustificationFields, type Justification } from './approval';
import { sendWith, type Edit } from './edit';
import { follow } from './followed';
import { ticketPath } from './paths';
import { refreshAll } from './queries';
import { notify } from './Toasts';
import { useIsMounted, useWrite, type WriteHeaders } from './write';

/** Spread these into a request of the generated client. */
export interface ChangeOptions {
  query: { dryRun?: boolean; confirm?: string; reviewed?: string; reason?: string; emergency?: boolean };
  headers?: WriteHeaders;
}

export type ChangeRequest = (options: ChangeOptions) => Promise<{ data: Change }>;

interface Options {
  edit?: Edit;
  /** The change was made. */
  onDone: (change: Change) => void;
  /** A ticket will make the change, so nothing has changed yet. The default opens the ticket. */
  onRequested?: (openTicket: () => void) => void;
}

/** Applies a change, or requests it, and reports the result. `planned` is the plan that the user has seen. */
export function useApplyChange(request: ChangeRequest, { edit, onDone, onRequested = (open) => open() }: Options) {
  const { t } = useTranslation();
  const navigate = useNavigate();

  const isOpen = useIsMounted();

  function reportTicket({ ticket = 0, summary }: Change) {
    const link = { to: ticketPath(ticket), label: t('approval.openTicket') };
    notify({ variant: 'info', title: t('approval.created', { ticket }), detail: summary, link });
    follow({ id: ticket, summary, isTicket: true });
    if (isOpen()) onRequested(() => void navigate(link.to));
  }

  function reportChange(change: Change, planned: Change) {
    const variant = change.state === 'applied' ? 'success' : 'info';
    notify({ variant, title: t(`change.state.${change.state}`), detail: change.summary });
    if (change.id) follow({ id: change.id, summary: change.summary });
    // Some problems only show while the change is made, such as logs that a restore couldn't get.
    const unseen = change.warnings.filter((warning) => !planned.warnings.includes(warning));
    if (unseen.length > 0)
      notify({ variant: 'warning', title: t('change.newWarnings'), detail: unseen.join('\n'), stays: true });
    if (isOpen()) onDone(change);
  }

  return useWrite({
    send: async ({ planned, justification }: { planned: Change; justification: Justification }, key) => {
      const query = {
        confirm: planned.confirmation,
        reviewed: planned.review,
        ...toJustificationFields(planned.approval, justification),
      };
      return (await sendWith(edit, key, (headers) => request({ query, headers }))).data;
    },
    planOf: ({ planned }) => planned,
    onSuccess: (change, { planned }) => {
      refreshAll();
      if (change.state === 'requested') reportTicket(change);
      else reportChange(change, planned);
    },
  });
}
