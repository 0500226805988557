import { expect, it } from 'vitest';
import {
  appendLines,
  groupBySecond,
  MAX_LINES,
  mergeLines,
  searchLines,
  splitAtMatches,
  toPlainText,
} from './logBuffer';

const line = (seconds: string, text = seconds) => ({ time: `2026-11-22T10:15:${seconds}`, source: 'engine', text });

it('merges units by time, whatever the precision and zone', () => {
  const a = appendLines([], 'a', [line('00Z'), line('00.5Z'), line('01.000000002Z')]);
  const b = appendLines([], 'b', [line('00.25Z'), { ...line(''), time: '2026-11-22T18:15:01.000000001+08:00' }]);
  const merged = mergeLines([a, b]);
  expect(merged.map(({ unit }) => unit).join('')).toBe('ababa');
  expect(groupBySecond(merged).map(({ lines }) => lines.length)).toEqual([3, 2]);
});

it('keeps repeated lines of one response, but not those that a poll returns again', () => {
  const first = appendLines([], 'a', [line('00Z'), line('00Z')]);
  expect(appendLines(first, 'a', [line('00Z')])).toBe(first);
  expect(appendLines(first, 'a', [line('00Z'), line('01Z')]).map(({ sequence }) => sequence)).toEqual([1, 2, 3]);
});

it('drops the oldest lines when there are too many, or when they are too long', () => {
  const many = appendLines(
    [],
    'a',
    Array.from({ length: MAX_LINES + 2 }, (_, index) => line('00Z', `${index}`)),
  );
  expect([many.length, many[0]?.text]).toEqual([MAX_LINES, '2']);
  const long = appendLines(
    [],
    'a',
    Array.from({ length: 30 }, () => line('00Z', 'x'.repeat(100_000))),
  );
  expect([long.length, long.at(-1)?.sequence]).toEqual([20, 30]);
});

it('searches for text, not for a pattern, in any case', () => {
  const lines = appendLines([], 'a', [line('00Z', 'SELECT COUNT(*)'), line('01Z', 'count')]);
  expect(toPlainText(searchLines(lines, ' count(* '))).toBe('2026-11-22T10:15:00Z a engine SELECT COUNT(*)\n');
  expect(splitAtMatches('SELECT COUNT(*)', 'count(*')).toEqual(['SELECT ', 'COUNT(*', ')']);
});
