import { Alert as PatternFlyAlert, type AlertProps } from '@patternfly/react-core';
import { useTranslation } from 'react-i18next';

/** PatternFly's alert, with the severity that screen readers announce in the user's language. */
export function Alert(props: AlertProps & { variant: 'success' | 'info' | 'warning' | 'danger' }) {
  const { t } = useTranslation();
  return <PatternFlyAlert variantLabel={t(`severity.${props.variant}`)} {...props} />;
}
