import { expect, test } from 'vitest';
import { isLaterSeries, milestonesDone } from './upgrades';

const SERIES = [
  { name: '8.0', since: '8.0.30', until: '8.1' },
  { name: '8.4', since: '8.4.0', until: '8.5' },
  { name: '10', since: '10.0', until: '11.0' },
];

test.each([
  ['8.4.9', false],
  ['8.4.10', false],
  ['v10.2', true],
  ['10', true],
  ['8.0.40', false],
  ['11.0', false],
  ['', false],
])('%s is of a later series than 8.4.2: %s', (typed, expected) => {
  expect(isLaterSeries(SERIES, '8.4.2', typed)).toBe(expected);
});

test('a rollback takes the progress back, and the last move of the finish does not', () => {
  const copy = { name: 'a-next', version: '10.2', writer: false };
  expect(milestonesDone({ phase: 'Following', stage: 'Cutover', copy: { ...copy, writer: true } })).toBe(5);
  expect(milestonesDone({ phase: 'Following', stage: 'Prepare', copy })).toBe(4);
  expect(milestonesDone({ phase: 'Opening', stage: 'Finish', copy })).toBe(5);
});
