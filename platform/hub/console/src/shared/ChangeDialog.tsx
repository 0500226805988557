import { Button } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { useId, useState, type ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Change, FieldError } from '../api';
import { ActionButton } from './ActionButton';
import { isEmergency, NO_JUSTIFICATION, requestLabel } from './approval';
import { ApprovalFields } from './ApprovalFields';
import { useApplyChange, type ChangeRequest } from './change';
import { ChangePreview } from './ChangePreview';
import { Dialog } from './Dialog';
import { TextField } from './Field';
import { useForm } from './form';
import { findObstacle } from './obstacle';
import { Loading } from './QueryState';
import { sendWith, type Edit } from './edit';
import { useWrite } from './write';

export interface ChangeDialogProps {
  title: string;
  description?: ReactNode;
  /** The verb on the button that makes the change. */
  submitLabel: string;
  danger?: boolean;
  /** Why the form cannot be reviewed yet. */
  incomplete?: string | false;
  /** For a dialog that changes or deletes something with a version. */
  edit?: Edit;
  /** Called for the dry run, and again for the change: `(options) => createBackup({ path, body, ...options })`. */
  request: ChangeRequest;
  /** A part of the review that is not in the dry run. It is remounted for each review. */
  review?: ReactNode;
  /** Why that part does not allow the change yet. */
  reviewObstacle?: string | false;
  /** Called after onClose if the change was made. If it became a ticket, the dialog opens that instead. */
  onDone?: (change: Change) => void;
  /** Only links to a new ticket, because the page behind the dialog has unsaved input. */
  staysOnPage?: boolean;
  onClose: () => void;
  /** The form. Fields show their errors by themselves. Without a form, the dialog starts with the review. */
  children?: ReactNode | ((errors: FieldError[]) => ReactNode);
}

/** The dialog for every write that returns a Change: a form, a review of the dry run, and then the change itself. */
export function ChangeDialog({
  title,
  description,
  submitLabel,
  danger,
  incomplete,
  edit,
  request,
  review,
  reviewObstacle,
  onDone,
  staysOnPage,
  onClose,
  children,
}: ChangeDialogProps) {
  const { t } = useTranslation();
  const [typed, setTyped] = useState('');
  const justificationForm = useForm(NO_JUSTIFICATION);
  const justification = justificationForm.values;
  const hasForm = Boolean(children);
  const dryRun = async (send: ChangeRequest) =>
    (await sendWith(edit, {}, (headers) => send({ query: { dryRun: true }, headers }))).data;
  const onSubmit = useWrite({ send: dryRun, onError: () => undefined });
  const onOpen = useQuery({
    queryKey: ['dry-run', useId()],
    queryFn: () => dryRun(request),
    enabled: !hasForm,
    gcTime: 0,
    staleTime: Infinity,
  });
  // What is applied is what was reviewed, even if the user kept typing during the dry run.
  const apply = useApplyChange(onSubmit.variables ?? request, {
    edit,
    onDone: (change) => {
      onClose();
      onDone?.(change);
    },
    onRequested: (openTicket) => {
      onClose();
      if (!staysOnPage) openTicket();
    },
  });

  // A review whose objects have changed is void, and so is the previous one while the next is made.
  const isVoid = apply.error?.reason === 'stale' || onOpen.isFetching || onOpen.isError;
  const planned = isVoid ? undefined : hasForm ? onSubmit.data : onOpen.data;
  const error = apply.error ?? (hasForm ? onSubmit.error : onOpen.error);
  const busy = onSubmit.isPending || onOpen.isFetching || apply.isPending;
  const obstacle = planned && findObstacle(planned, typed, justification);
  const blocker = planned
    ? reviewObstacle || (obstacle && t(obstacle, { text: planned.confirmation, tool: planned.managedBy }))
    : incomplete;
  const disabledReason = edit?.ended ?? blocker;
  const risky = danger || planned?.mayLoseData || isEmergency(planned?.approval, justification);
  const requesting = requestLabel(planned?.approval, justification);
  const applyLabel = requesting ? t(requesting) : submitLabel;

  function submit() {
    if (busy || disabledReason) return;
    if (planned) return apply.mutate({ planned, justification });
    backToForm();
    if (hasForm) onSubmit.mutate(request);
    else void onOpen.refetch();
  }

  function backToForm() {
    onSubmit.reset();
    apply.reset();
    setTyped('');
  }

  const footer = (form: string) => (
    <>
      {!planned?.managedBy && (
        <ActionButton
          type="submit"
          form={form}
          variant={planned && risky ? 'danger' : 'primary'}
          isLoading={busy || undefined}
          disabledReason={disabledReason}
        >
          {planned
            ? applyLabel
            : !hasForm && error && error.reason !== 'stale'
              ? t('common.retry')
              : t('change.review')}
        </ActionButton>
      )}
      {planned && hasForm && (
        <Button variant="secondary" isDisabled={busy} onClick={backToForm}>
          {t('common.back')}
        </Button>
      )}
      <Button variant="link" onClick={onClose}>
        {t('common.cancel')}
      </Button>
    </>
  );

  return (
    <Dialog
      {...{ title, description, error, edit, footer, onClose }}
      danger={risky}
      step={planned ? 'review' : 'form'}
      onSubmit={submit}
    >
      {!planned && (typeof children === 'function' ? children(error?.errors ?? []) : children)}
      {!planned && !hasForm && !error && <Loading />}
      {planned && (
        <ChangePreview change={planned}>
          {review}
          {planned.approval && !planned.managedBy && (
            <ApprovalFields needs={planned.approval} form={justificationForm} />
          )}
          {planned.confirmation && !planned.managedBy && (
            <TextField
              name="confirm"
              label={t('change.typeToConfirm', { text: planned.confirmation })}
              value={typed}
              onChange={setTyped}
            />
          )}
        </ChangePreview>
      )}
    </Dialog>
  );
}
