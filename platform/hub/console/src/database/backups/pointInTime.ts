import { localZone } from '../../shared/format';

/** The zone in which a time is typed: UTC, or that of the browser. */
export type Zone = 'utc' | 'local';

const WALL_CLOCK = /^(\d{4}-\d{2}-\d{2})[T ]+(\d{2}:\d{2})(:\d{2})?(?:\.\d+)?\s*(Z|UTC|[+-]\d{2}(?::?\d{2})?)?$/i;

/** Returns the wall clock time of an instant, such as 2026-11-22 10:15:00. */
export function toWallClock(instant: Date, zone: Zone): string {
  const offset = zone === 'utc' ? 0 : instant.getTimezoneOffset() * 60_000;
  return new Date(instant.getTime() - offset).toISOString().slice(0, 19).replace('T', ' ');
}

/**
 * Reads a time to the second. One that is pasted from a log keeps its own zone. Returns undefined if the time
 * doesn't exist, such as February 30 or an hour that daylight saving time skips.
 */
export function parseWallClock(text: string, zone: Zone): Date | undefined {
  const [, day, minute, second = ':00', ownZone] = WALL_CLOCK.exec(text.trim()) ?? [];
  if (!day) return undefined;
  const wallClock = `${day} ${minute}${second}`;
  const readIn = ownZone ? 'utc' : zone;
  const instant = new Date(wallClock.replace(' ', 'T') + (readIn === 'utc' ? 'Z' : ''));
  if (Number.isNaN(instant.getTime()) || toWallClock(instant, readIn) !== wallClock) return undefined;
  return new Date(instant.getTime() - offsetMinutes(ownZone ?? '') * 60_000);
}

function offsetMinutes(zone: string): number {
  const [, sign, hours = 0, minutes = 0] = /^([+-])(\d{2}):?(\d{2})?$/.exec(zone) ?? [];
  return (sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes));
}

export function toRfc3339(instant: Date): string {
  return `${instant.toISOString().slice(0, 19)}Z`;
}

/** Such as "Asia/Shanghai (UTC+08:00)". */
export function localZoneName(at: Date): string {
  const minutes = -at.getTimezoneOffset();
  const twoDigits = (value: number) => String(Math.floor(value)).padStart(2, '0');
  const offset = `${minutes < 0 ? '-' : '+'}${twoDigits(Math.abs(minutes) / 60)}:${twoDigits(Math.abs(minutes) % 60)}`;
  return `${localZone()} (UTC${offset})`;
}

/** Rounds the start of a range up, so that the time that is shown can itself be restored. */
export function firstWholeSecond(time: string): string {
  return toRfc3339(new Date(Math.ceil(Date.parse(time) / 1000) * 1000));
}
