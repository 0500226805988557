import { useTranslation } from 'react-i18next';
import { splitAtTimes, useFormat } from '../../shared/format';

/** Returns a function that puts a recovery's target into words. It is a time, or a position in the logs. */
export function useTargetText() {
  const { t } = useTranslation('database');
  const format = useFormat();
  return (until: string) =>
    splitAtTimes(until)[1] === until ? format.time(until) : t('recovery.logPosition', { position: until });
}
