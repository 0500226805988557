import { useMutation } from '@tanstack/react-query';
import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { useNavigate } from 'react-router';
import type { Change } from '../api';
import { toJustificationFields, type Justification } from './approval';
import { useIdempotentWrite, type IdempotencyHeaders } from './idempotency';
import { ticketPath } from './paths';
import { refreshAll } from './queries';
import { notify } from './Toasts';

/** Spread these into a request of the generated client. */
export interface ChangeOptions {
  query: { dryRun?: boolean; confirm?: string; reason?: string; emergency?: boolean };
  headers?: IdempotencyHeaders;
}

export type ChangeRequest = (options: ChangeOptions) => Promise<{ data: Change }>;

interface Outcomes {
  /** The change was made. */
  onDone: (change: Change) => void;
  /** A ticket will make the change, so nothing has changed yet. The default opens the ticket. */
  onRequested?: (openTicket: () => void) => void;
}

/** Returns a function that says whether the component is still shown. The user may leave before an answer arrives. */
export function useIsMounted() {
  const isMounted = useRef(false);
  useEffect(() => {
    isMounted.current = true;
    return () => {
      isMounted.current = false;
    };
  }, []);
  return () => isMounted.current;
}

/** Applies a change, or requests it, and reports the result. `planned` is the plan that the user has seen. */
export function useApplyChange(request: ChangeRequest, { onDone, onRequested = (open) => open() }: Outcomes) {
  const { t } = useTranslation();
  const navigate = useNavigate();
  const write = useIdempotentWrite();
  const isOpen = useIsMounted();

  function reportTicket({ ticket = 0, summary }: Change) {
    const link = { to: ticketPath(ticket), label: t('approval.openTicket') };
    notify({ variant: 'info', title: t('approval.created', { ticket }), detail: summary, link });
    if (isOpen()) onRequested(() => void navigate(link.to));
  }

  function reportChange(change: Change, planned: Change) {
    const variant = change.state === 'applied' ? 'success' : 'info';
    notify({ variant, title: t(`change.state.${change.state}`), detail: change.summary });
    // Some problems only show while the change is made, such as logs that a restore couldn't get.
    const unseen = change.warnings.filter((warning) => !planned.warnings.includes(warning));
    if (unseen.length > 0)
      notify({ variant: 'warning', title: t('change.newWarnings'), detail: unseen.join('\n'), stays: true });
    if (isOpen()) onDone(change);
  }

  return useMutation({
    mutationFn: async ({ planned, justification }: { planned: Change; justification: Justification }) => {
      const query = { confirm: planned.confirmation, ...toJustificationFields(planned.approval, justification) };
      return (await write((headers) => request({ query, headers }), planned)).data;
    },
    onError: (error) => {
      if (!isOpen()) notify({ variant: 'danger', title: t('problem.title.other'), detail: error.message });
    },
    onSuccess: (change, { planned }) => {
      refreshAll();
      if (change.state === 'requested') reportTicket(change);
      else reportChange(change, planned);
    },
  });
}
