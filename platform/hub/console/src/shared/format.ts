import { useTranslation } from 'react-i18next';

const BYTE_UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];
const TIME_UNITS = [
  ['day', 86_400_000],
  ['hour', 3_600_000],
  ['minute', 60_000],
  ['second', 1000],
] as const;

/** Stands for a value that is absent. */
export const NONE = '–';

export function formatBytes(bytes: number): string {
  const power = Math.min(Math.floor(Math.log2(Math.max(Math.abs(bytes), 1)) / 10), BYTE_UNITS.length - 1);
  const value = bytes / 1024 ** power;
  return `${Number(value.toFixed(Math.abs(value) < 100 ? 1 : 0))} ${BYTE_UNITS[power]}`;
}

/** Formats a duration with its two largest units, such as "3 min 20 sec". */
export function formatDuration(millis: number, language: string): string {
  const part = (value: number, unit: string) =>
    new Intl.NumberFormat(language, { style: 'unit', unit, maximumFractionDigits: 1 }).format(value);
  const index = TIME_UNITS.findIndex(([, size]) => millis >= size);
  const [large, small] = [TIME_UNITS[index], TIME_UNITS[index + 1]];
  if (!large) return part(Math.round(millis), 'millisecond');
  if (!small) return part(millis / 1000, 'second');
  const rest = Math.floor((millis % large[1]) / small[1]);
  return part(Math.floor(millis / large[1]), large[0]) + (rest ? ` ${part(rest, small[0])}` : '');
}

const TIME_FORMAT = { dateStyle: 'medium', timeStyle: 'long', hourCycle: 'h23' } as const;

/** Formats a time in the browser's time zone, which it names. */
export function formatTime(time: string | number, language: string): string {
  const date = new Date(time);
  if (Number.isNaN(date.getTime())) return String(time);
  return date.toLocaleString(language, TIME_FORMAT);
}

/** Returns how `formatTime` names the zone at this time, such as GMT+8. */
export const zoneName = (date: Date, language: string) =>
  new Intl.DateTimeFormat(language, TIME_FORMAT).formatToParts(date).find(({ type }) => type === 'timeZoneName')!.value;

/** The name of the zone in which the console shows all times, such as Asia/Shanghai. */
export const localZone = () => Intl.DateTimeFormat().resolvedOptions().timeZone;

/** Every second part is a time. One that is an argument of a command stays text, so that it can be pasted. */
export const splitAtTimes = (message: string) =>
  message.split(/(?<!--[a-z-]+ |[\w"'=/:.@-])(\d{4}-\d\d-\d\dT\d\d:\d\d(?::\d\d(?:\.\d+)?)?Z)(?![\w/])/);

export function formatRelative(time: string | number, now: number, language: string): string {
  const millis = new Date(time).getTime() - now;
  if (Number.isNaN(millis)) return String(time);
  const unit = TIME_UNITS.find(([, size]) => Math.abs(millis) >= size);
  return !unit || Math.abs(millis) < 10_000
    ? new Intl.RelativeTimeFormat(language, { numeric: 'auto' }).format(0, 'second')
    : new Intl.RelativeTimeFormat(language).format(Math.trunc(millis / unit[1]), unit[0]);
}

/** Returns the formatters for the current language. */
export function useFormat() {
  const { language } = useTranslation().i18n;
  return {
    bytes: formatBytes,
    duration: (millis: number) => formatDuration(millis, language),
    time: (time: string | number) => formatTime(time, language),
    number: (value: number) => value.toLocaleString(language),
  };
}
