import { useMutation } from '@tanstack/react-query';
import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { Change } from '../api';
import { refreshAll } from './queries';
import { notify } from './Toasts';

/** Spread these into a request of the generated client. */
export interface ChangeOptions {
  query: { dryRun?: boolean; confirm?: string };
  headers?: { 'Idempotency-Key': string };
}

export type ChangeRequest = (options: ChangeOptions) => Promise<{ data: Change }>;

const RESULT_VARIANTS: Record<Change['state'], 'success' | 'info'> = {
  planned: 'info',
  applied: 'success',
  started: 'info',
};

// crypto.randomUUID is missing on pages that are served over plain HTTP.
const newIdempotencyKey = () =>
  Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, '0')).join('');

/** Applies a change and reports the result. The mutation's variable is the plan that the user has seen. */
export function useApplyChange(request: ChangeRequest, onDone: (change: Change) => void) {
  const { t } = useTranslation();
  const attempt = useRef<{ planned: Change; key: string }>(undefined);
  // The user may close the dialog or leave the page before the answer arrives.
  const isOpen = useRef(false);
  useEffect(() => {
    isOpen.current = true;
    return () => {
      isOpen.current = false;
    };
  }, []);
  return useMutation({
    mutationFn: async (planned: Change) => {
      if (attempt.current?.planned !== planned) attempt.current = { planned, key: newIdempotencyKey() };
      const headers = { 'Idempotency-Key': attempt.current.key };
      return (await request({ query: { confirm: planned.confirmation }, headers })).data;
    },
    onError: (error) => {
      // Without the hub's answer the change may have been made, so a retry must repeat the key.
      if (error.reason !== 'unreachable') attempt.current = undefined;
      if (!isOpen.current) notify({ variant: 'danger', title: t('problem.title.other'), detail: error.message });
    },
    onSuccess: (change, planned) => {
      notify({
        variant: RESULT_VARIANTS[change.state],
        title: t(`change.state.${change.state}`),
        detail: change.summary,
      });
      // Some problems only show while the change is made, such as logs that a restore couldn't get.
      const unseen = change.warnings.filter((warning) => !planned.warnings.includes(warning));
      if (unseen.length > 0)
        notify({ variant: 'warning', title: t('change.newWarnings'), detail: unseen.join('\n'), stays: true });
      refreshAll();
      if (isOpen.current) onDone(change);
    },
  });
}
