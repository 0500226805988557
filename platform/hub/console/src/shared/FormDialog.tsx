import { Button } from '@patternfly/react-core';

import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { ActionButton } from './ActionButton';
import { Dialog } from './Dialog';
import { sendWith, type Edit } from './edit';
import { refreshAll } from './queries';
import { notify } from './Toasts';
import { useWrite, type WriteHeaders } from './write';

interface Props<T> {
  title: string;
  submitLabel: string;
  danger?: boolean;
  size?: 'small' | 'medium' | 'large';
  /** Replaces "Cancel", where that could be mistaken for the action. */
  closeLabel?: string;
  /** Why the form cannot be submitted yet. */
  incomplete?: string | false;
  /** For a dialog that changes or deletes something with a version. */
  edit?: Edit;
  /** Pass the headers on if the operation takes an idempotency key or a version. */
  request: (headers: WriteHeaders) => Promise<{ data: T }>;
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
  edit,
  request,
  doneMessage,
  onDone,
  onClose,
  children,
}: Props<T>) {
  const { t } = useTranslation();
  const write = useWrite({
    send: (_: void, headers) => sendWith(edit, headers, request),
    onSuccess: ({ data }) => {
      if (doneMessage) notify({ title: doneMessage });
      refreshAll();
      onClose();
      onDone?.(data);
    },
  });
  const blocker = edit?.ended ?? incomplete;
  return (
    <Dialog
      {...{ title, danger, size, edit, onClose }}
      error={write.error}
      onSubmit={() => !blocker && write.mutate()}
      footer={(form) => (
        <>
          <ActionButton
            type="submit"
            form={form}
            variant={danger ? 'danger' : 'primary'}
            isLoading={write.isPending || undefined}
            disabledReason={blocker}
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
