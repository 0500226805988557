import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { firstWholeSecond, localZoneName, parseWallClock, toWallClock } from './pointInTime';

beforeEach(() => vi.stubEnv('TZ', 'Europe/Berlin'));
afterEach(() => vi.unstubAllEnvs());

it.each([
  ['2026-11-22 10:15:07', 'utc', '2026-11-22T10:15:07.000Z'],
  [' 2026-11-22 10:15 ', 'local', '2026-11-22T09:15:00.000Z'],
  ['2026-07-22 10:15:07', 'local', '2026-07-22T08:15:07.000Z'],
  ['2026-11-22T10:15:07.123Z', 'local', '2026-11-22T10:15:07.000Z'],
  ['2026-11-22 10:15:07+08', 'utc', '2026-11-22T02:15:07.000Z'],
  ['2026-11-22 10:15:07 -03:30', 'local', '2026-11-22T13:45:07.000Z'],
  ['2026-02-30 10:00:00', 'utc', undefined],
  ['2026-03-29 02:30:00', 'local', undefined],
  ['yesterday', 'utc', undefined],
] as const)('reads %j in the zone %s', (text, zone, instant) => {
  expect(parseWallClock(text, zone)?.toISOString()).toBe(instant);
});

it('names the zone with its offset at that time', () => {
  const summer = new Date('2026-07-22T08:15:07Z');
  expect([toWallClock(summer, 'local'), localZoneName(summer)]).toEqual([
    '2026-07-22 10:15:07',
    'Europe/Berlin (UTC+02:00)',
  ]);
});

it('starts a range at its first whole second', () => {
  expect(firstWholeSecond('2026-11-22T10:15:07.717004Z')).toBe('2026-11-22T10:15:08Z');
  expect(firstWholeSecond('2026-11-22T10:15:07Z')).toBe('2026-11-22T10:15:07Z');
});
