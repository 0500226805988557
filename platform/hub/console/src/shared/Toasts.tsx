import { AlertActionCloseButton, AlertGroup } from '@patternfly/react-core';
import { useSyncExternalStore } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { Alert } from './Alert';
import { Message } from './Message';

interface Toast {
  title: string;
  detail?: string;
  link?: { to: string; label: string };
  variant?: 'success' | 'info' | 'warning' | 'danger';
  /** It is shown until it is dismissed, as errors always are. */
  stays?: boolean;
}

let toasts: (Toast & { id: number })[] = [];
let lastId = 0;
const listeners = new Set<() => void>();

function publish(next: typeof toasts) {
  toasts = next;
  listeners.forEach((listener) => listener());
}

function subscribe(listener: () => void) {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

const mustStay = ({ stays, variant }: Toast) => stays || variant === 'danger';

/** Reports a result in the corner of the screen. */
export function notify(toast: Toast) {
  publish([...toasts.filter((old, index) => mustStay(old) || index >= toasts.length - 2), { ...toast, id: ++lastId }]);
}

const dismiss = (id: number) => publish(toasts.filter((toast) => toast.id !== id));

export function Toasts() {
  const { t } = useTranslation();
  const shown = useSyncExternalStore(subscribe, () => toasts);
  return (
    <AlertGroup isToast isLiveRegion hasAnimations={false} className="upm-toasts">
      {shown.map(({ id, title, detail, link, stays, variant = 'success' }) => (
        <Alert
          key={id}
          variant={variant}
          title={title}
          component="p"
          timeout={mustStay({ title, stays, variant }) ? false : 8000}
          onTimeout={() => dismiss(id)}
          actionClose={<AlertActionCloseButton aria-label={t('common.dismiss')} onClose={() => dismiss(id)} />}
        >
          {detail && (
            <p className="upm-message">
              <Message text={detail} />
            </p>
          )}
          {link && <Link to={link.to}>{link.label}</Link>}
        </Alert>
      ))}
    </AlertGroup>
  );
}
