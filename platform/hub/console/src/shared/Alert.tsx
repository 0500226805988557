import { Alert as PatternFlyAlert, type AlertProps } from '@patternfly/react-core';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Message } from './Message';

const asMessage = (node: ReactNode) => (typeof node === 'string' && node ? <Message text={node} /> : node);

/** PatternFly's alert, with the severity that screen readers announce in the user's language. A text is a message. */
export function Alert({
  title,
  children,
  ...props
}: AlertProps & { variant: 'success' | 'info' | 'warning' | 'danger' }) {
  const { t } = useTranslation();
  return (
    <PatternFlyAlert variantLabel={t(`severity.${props.variant}`)} title={asMessage(title)} {...props}>
      {asMessage(children)}
    </PatternFlyAlert>
  );
}
