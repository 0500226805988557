import { useSyncExternalStore } from 'react';
import { useTranslation } from 'react-i18next';
import { formatRelative, formatTime, NONE } from './format';

const TICK_MILLIS = 5000;
const listeners = new Set<() => void>();
setInterval(() => listeners.forEach((listener) => listener()), TICK_MILLIS);

function subscribe(listener: () => void) {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** Returns the current time, and renders again every few seconds. */
export function useNow() {
  return useSyncExternalStore(subscribe, () => Math.floor(Date.now() / TICK_MILLIS) * TICK_MILLIS);
}

/** Shows a time such as "5 minutes ago" with the exact time as its tooltip, or the other way around. */
export function Time({ value, absolute = false }: { value?: string; absolute?: boolean }) {
  const { language } = useTranslation().i18n;
  const now = useNow();
  if (!value) return NONE;
  const [exact, relative] = [formatTime(value, language), formatRelative(value, now, language)];
  return (
    <time dateTime={value} title={absolute ? relative : exact} className="upm-nowrap">
      {absolute ? exact : relative}
    </time>
  );
}
