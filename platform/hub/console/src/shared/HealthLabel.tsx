import { Label, type LabelProps } from '@patternfly/react-core';
import CheckCircleIcon from '@patternfly/react-icons/dist/esm/icons/check-circle-icon';
import ExclamationCircleIcon from '@patternfly/react-icons/dist/esm/icons/exclamation-circle-icon';
import ExclamationTriangleIcon from '@patternfly/react-icons/dist/esm/icons/exclamation-triangle-icon';
import PauseCircleIcon from '@patternfly/react-icons/dist/esm/icons/pause-circle-icon';
import SyncAltIcon from '@patternfly/react-icons/dist/esm/icons/sync-alt-icon';
import TimesCircleIcon from '@patternfly/react-icons/dist/esm/icons/times-circle-icon';
import { useTranslation } from 'react-i18next';
import type { Health } from '../api';

/** Worst first. Each has its own icon, so that color is never the only sign. */
export const HEALTH = {
  down: { color: 'red', Icon: TimesCircleIcon },
  degraded: { color: 'orange', Icon: ExclamationCircleIcon },
  warning: { color: 'yellow', Icon: ExclamationTriangleIcon },
  changing: { color: 'blue', Icon: SyncAltIcon },
  stopped: { color: 'grey', Icon: PauseCircleIcon },
  healthy: { color: 'green', Icon: CheckCircleIcon },
} satisfies Record<Health, { color: LabelProps['color']; Icon: unknown }>;

export const HEALTHS = Object.keys(HEALTH) as Health[];

export function HealthLabel({ health, stale = false }: { health: Health; stale?: boolean }) {
  const { t } = useTranslation();
  const { color, Icon } = HEALTH[health];
  const text = t(`health.${health}`);
  return (
    <Label color={stale ? 'grey' : color} icon={<Icon />}>
      {stale ? t('health.stale', { health: text }) : text}
    </Label>
  );
}
