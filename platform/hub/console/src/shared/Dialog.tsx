import { Button, Form, Modal, ModalBody, ModalFooter, ModalHeader } from '@patternfly/react-core';
import TimesIcon from '@patternfly/react-icons/dist/esm/icons/times-icon';
import { useEffect, useId, useRef, type ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { FieldErrors } from './Field';
import type { ApiError } from './problem';
import { ProblemAlert } from './QueryState';
import type { Edit } from './edit';
import { FieldChanges } from './FieldChanges';

interface Props {
  title: string;
  description?: ReactNode;
  danger?: boolean;
  size?: 'small' | 'medium' | 'large';
  error?: ApiError | null;
  /** What others have changed, if that is the error. */
  edit?: Edit;
  /** A change of this value moves the focus to the new content. */
  step?: string;
  /** Gets the id of the form, for the submit button. */
  footer: (formId: string) => ReactNode;
  onSubmit?: () => void;
  onClose: () => void;
  children: ReactNode;
}

function Conflict({ edit: { conflict, ended } }: { edit: Edit }) {
  const { t } = useTranslation();
  if (!conflict) return null;
  const { changes, isDeleted } = conflict;
  return (
    <div className="upm-stack upm-tight">
      {changes.length > 0 && <FieldChanges label={t('conflict.changes')} changes={changes} hasLocalTimes />}
      <p>{ended ?? (isDeleted ? t('conflict.deleted') : t('conflict.kept'))}</p>
    </div>
  );
}

/** The frame of every dialog. Render it only while it is open. */
export function Dialog({
  title,
  description,
  danger,
  size = 'medium',
  error,
  edit,
  step,
  footer,
  onSubmit,
  onClose,
  children,
}: Props) {
  const { t } = useTranslation();
  const id = useId();
  const content = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // The modal's focus trap first records the button to return to, so this waits for a frame.
    const frame = requestAnimationFrame(() => {
      const find = (selector: string) => content.current?.querySelector<HTMLElement>(selector);
      if (!error && content.current?.contains(document.activeElement)) return;
      (find('[aria-invalid=true]') ?? (error ? null : find('input, select, textarea')) ?? content.current)?.focus();
    });
    return () => cancelAnimationFrame(frame);
  }, [error, step]);
  return (
    <Modal isOpen variant={size} position="top" onEscapePress={onClose} aria-labelledby={`${id}-title`}>
      {/* PatternFly's own button has a label that cannot be translated. */}
      <div className="pf-v6-c-modal-box__close">
        <Button variant="plain" icon={<TimesIcon />} aria-label={t('common.closeDialog')} onClick={onClose} />
      </div>
      <ModalHeader
        title={title}
        labelId={`${id}-title`}
        description={description}
        titleIconVariant={danger ? 'warning' : undefined}
      />
      <ModalBody tabIndex={0}>
        <div ref={content} tabIndex={-1} className="upm-dialog">
          <Form
            id={id}
            onSubmit={(event) => {
              event.preventDefault();
              // React passes events from a portal to a form that surrounds the dialog.
              event.stopPropagation();
              onSubmit?.();
            }}
            // A key that is held down would confirm the review that it has just opened.
            onKeyDown={(event) =>
              event.repeat &&
              event.key === 'Enter' &&
              !(event.target instanceof HTMLTextAreaElement) &&
              event.preventDefault()
            }
          >
            <ProblemAlert error={error} onRemedy={onClose} />
            {error?.etag && edit && <Conflict edit={edit} />}
            <FieldErrors value={error?.errors ?? []}>{children}</FieldErrors>
          </Form>
        </div>
      </ModalBody>
      <ModalFooter className="upm-dialog-footer">{footer(id)}</ModalFooter>
    </Modal>
  );
}
