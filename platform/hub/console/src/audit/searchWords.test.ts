import { afterEach, expect, test, vi } from 'vitest';
import { formatTime } from '../shared/format';
import { toSearchWords } from './searchWords';

afterEach(() => vi.unstubAllEnvs());

test.each([
  ['UTC', '2027-01-08T13:11:30Z', '2027-01-08T13:11:30'],
  ['Asia/Shanghai', '2027-01-08T17:11:30Z', '2027-01-09T01:11:30'],
  ['Asia/Kolkata', '2027-01-08T13:11:30Z', '2027-01-08T18:41:30'],
  ['America/New_York', '2026-07-08T13:11:30Z', '2026-07-08T09:11:30'],
])('a time that the table shows in %s is searched in that zone', (zone, time, word) => {
  vi.stubEnv('TZ', zone);
  for (const language of ['en', 'zh']) {
    expect(toSearchWords(`ada ${formatTime(time, language)}`, language, {})).toBe(`ada ${word}`);
    expect(toSearchWords(`${formatTime(time, language)}, without`, language, {})).toBe(`${word} without`);
  }
});

test.each([
  ['Jan 8, 2027', '2027-01-08'],
  ['jan 8', '2027-01-08'],
  ['Dec 24 09:30', '2026-12-24T09:30'],
  ['1月8日', '2027-01-08'],
  ['13:11', '13:11'],
  ['user:jan 8', 'user:jan 8'],
  ['shop / orders', 'shop / orders'],
  ['Result unknown', 'started'],
])('%s is searched as %s', (text, words) => {
  expect(toSearchWords(text, 'en', { started: 'Result unknown' }, new Date(2027, 0, 10))).toBe(words);
});
