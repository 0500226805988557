import { useTranslation } from 'react-i18next';
import type { TimeWindow } from '../api';

export const WEEKDAYS = ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'];

/** Returns the short name of a day such as mon. January 1, 2024 was a Monday. */
export function weekdayName(day: string, language: string): string {
  const index = WEEKDAYS.indexOf(day);
  return index < 0 ? day : new Date(2024, 0, 1 + index).toLocaleDateString(language, { weekday: 'short' });
}

/** Returns a function that describes a window, such as "Sat, Sun 22:00–04:00 (UTC)". */
export function useWindowText() {
  const { t, i18n } = useTranslation();
  return ({ days = [], from, to, timeZone }: TimeWindow) => {
    const names = days.map((day) => weekdayName(day, i18n.language)).join(t('common.comma'));
    const isDaily = days.length === 0 || days.length === WEEKDAYS.length;
    return `${isDaily ? t('approval.daily') : names} ${from}–${to} (${timeZone ?? 'UTC'})`;
  };
}
