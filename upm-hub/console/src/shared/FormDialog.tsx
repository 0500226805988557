import { Button } from '@patternfly/react-core';
import { useMutation } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { ActionButton } from './ActionButton';
import { Dialog } from './Dialog';
import { useIdempotentWrite, type IdempotencyHeaders } from './idempotency';
import { refreshAll } from './queries';
import { notify } from './Toasts';

interface Props<T> {
  title: string;
  submitLabel: string;
  danger?: boolean;
  size?: 'small' | 'medium' | 'large';
  /** Replaces "Cancel", where that could be mistaken for the action. */
  closeLabel?: string;
  /** Why the form cannot be submitted yet. */
  incomplete?: string | false;
  /** Pass the headers on if the operation takes an idempotency key. */
  request: (headers: IdempotencyHeaders) => Promise<{ data: T }>;
  /** Reported after a success. */
  doneMessage?: string;
  onDone?: (result: T) => void;
  onClose: () => void;
  children: ReactNode;
}

/** The dialog for a write that has no plan, such as a change of an account. */
export function FormDialog<T>({
  title,
  submitLabel,
  danger,
  size = 'small',
  closeLabel,
  incomplete,
  request,
  doneMessage,
  onDone,
  onClose,
  children,
}: Props<T>) {
  const { t } = useTranslation();
  const send = useIdempotentWrite();
  const write = useMutation({
    mutationFn: () => send(request),
    onSuccess: ({ data }) => {
      if (doneMessage) notify({ title: doneMessage });
      refreshAll();
      onClose();
      onDone?.(data);
    },
  });
  return (
    <Dialog
      {...{ title, danger, size, onClose }}
      error={write.error}
      onSubmit={() => !write.isPending && !incomplete && write.mutate()}
      footer={(form) => (
        <>
          <ActionButton
            type="submit"
            form={form}
            variant={danger ? 'danger' : 'primary'}
            isLoading={write.isPending || undefined}
            disabledReason={incomplete}
          >
            {submitLabel}
          </ActionButton>
          <Button variant="link" onClick={onClose}>
            {closeLabel ?? t('common.cancel')}
          </Button>
        </>
      )}
    >
      {children}
    </Dialog>
  );
}
