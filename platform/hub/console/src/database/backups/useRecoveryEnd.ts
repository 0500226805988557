import { useTranslation } from 'react-i18next';
import type { BackupList } from '../../api';

/** The end of a recovery window in words. If it is unknown, the note has what was last reported. */
export function useRecoveryEnd(list: BackupList, show: (time: string) => string) {
  const { t } = useTranslation('database');
  const until = list.restorableUntil ? show(list.restorableUntil) : t('backups.untilNow');
  if (!list.endUnknown) return { text: until, note: '' };
  const last = list.lastObserved ? t('backups.lastObserved', { time: show(list.lastObserved), until }) : '';
  return { text: t('backups.untilUnknown'), note: `${t('backups.endUnknown')} ${last}`.trim() };
}
