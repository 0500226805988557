import { useTranslation } from 'react-i18next';
import { NONE, useFormat } from '../../shared/format';

export function useLagText(): (seconds?: number) => string {
  const { t } = useTranslation('database');
  const format = useFormat();
  return (seconds) => {
    if (seconds === undefined) return NONE;
    return seconds < 60 ? t('unit.seconds', { seconds }) : format.duration(seconds * 1000);
  };
}
