import { expect, test } from 'vitest';
import { button, checkPage, openAs, row, see } from './browser';

test('the list shows each load against its limits, and what is unknown', async () => {
  const page = await openAs('admin', '/databases');
  for (const text of [/0\.\d+ cores/, 'of 200', 'of 252 GiB, shared']) await see(row(page, 'orders').getByText(text));
  await expect.poll(() => row(page, 'billing').getByText('Unknown').count()).toBe(3);
  await see(row(page, 'events').getByText('Not supported'));
  await see(button(page, 'Chinese'));
  await checkPage(page, 'load-list');
});

test('the list does not wait for the load', async () => {
  const page = await openAs('vera', '/databases', { before: (page) => page.route('**/api/v1/load?*', () => {}) });
  await see(row(page, 'orders').getByText('Measuring…'));
});

test('one unit has its load instead of a diagram, and its charts name their limits', async () => {
  const page = await openAs('admin', '/databases/local/analytics/warehouse');
  await see(page.getByText('Request: 0.1 cores'));
  await see(page.getByText('Single unit', { exact: true }));
  expect(await page.getByRole('group', { name: 'Diagram of the topology' }).count()).toBe(0);
  await checkPage(page, 'load-summary');
  await page.getByRole('link', { name: 'Metrics' }).click();
  await see(page.getByText('Request: 0.1 cores · No limit'));
  await see(page.getByText(/Limit: \d+ .iB/));
  await checkPage(page, 'load-charts');
});
