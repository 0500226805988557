import { expect, it } from 'vitest';
import { percentAt, toMarkers } from './timeline';

it('keeps each time on the timeline, also in a window without length', () => {
  const time = new Date(2000).toISOString();
  expect([
    percentAt(time, 1000, 5000),
    percentAt(time, 3000, 5000),
    percentAt(time, 0, 1000),
    percentAt(time, 2000, 2000),
  ]).toEqual([25, 0, 100, 0]);
});

it('merges markers that would overlap, but no endless chain of them', () => {
  expect(toMarkers([100, 98, 96, 94, 10], Number, 5).map(({ items }) => items)).toEqual([[100, 98, 96], [94], [10]]);
});
