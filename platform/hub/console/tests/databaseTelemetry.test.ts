import { text } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import { button, checkPage, openAs, see } from './browser';

const SHOP = '/databases/local/shop';

test('logs are merged, searched, followed, downloaded and shown side by side', async () => {
  const page = await openAs('oscar', `${SHOP}/orders/logs`);
  const log = page.getByRole('log');
  for (const unit of ['orders-0', 'orders-1', 'orders-2']) await see(log.getByText(unit, { exact: true }));
  await page.waitForRequest((sent) => sent.url().includes('/logs?') && sent.url().includes('since='));
  await checkPage(page, 'database-logs');

  await page.getByRole('searchbox').fill('<IMG');
  await see(log.locator('mark'));
  expect(await log.locator('img, b').count()).toBe(0);
  const download = page.waitForEvent('download');
  await button(page, 'Download').click();
  expect(await text(await (await download).createReadStream())).toMatch(/^\S+ orders-1 \w+ .*<img.*\n$/);

  await page.getByRole('searchbox').fill('');
  await page.getByRole('button', { name: /^orders-2/ }).click();
  await page.getByLabel('Source').selectOption('Agent');
  await button(page, 'Side by side').click();
  await expect.poll(() => log.getByRole('columnheader').allTextContents()).toEqual(['Time', 'orders-0', 'orders-1']);
  await page.reload();
  await expect.poll(() => log.getByRole('columnheader').count()).toBe(3);
  await checkPage(page, 'database-logs-columns');

  await page.getByLabel('Previous container').check();
  await see(page.getByText(/There is no such log.*orders-1/));
});

test('a viewer is told why the log has no values', async () => {
  const page = await openAs('vera', `${SHOP}/orders/logs?q=ERROR`);
  await see(page.getByText('Statements and values are hidden.'));
  await see(page.getByRole('log').getByText('<redacted>'));
});

test('metrics start with the usual charts, and others can be found and pinned', async () => {
  const page = await openAs('vera', `${SHOP}/orders/metrics`);
  const chart = (title: string) => page.getByRole('img', { name: new RegExp(`^${title} `) });
  await see(chart('Sessions').locator('canvas'));
  await expect
    .poll(() => chart('Free disk space').getAttribute('aria-label'))
    .toMatch(/orders-0: .*iB.*orders-1: .*orders-2: /);
  await checkPage(page, 'database-metrics');

  await page.getByRole('searchbox').fill('uptime');
  await button(page, 'Pin Uptime seconds').click();
  await page.getByLabel('Charts to show').selectOption('Pinned charts');
  await see(chart('Sessions'));
  await page.reload();
  await see(chart('Uptime seconds'));

  await page.goto(`${SHOP}/billing/metrics`);
  await see(page.getByText('No metrics yet'));
});

test('the summary leads to the session that blocks others', async () => {
  const page = await openAs('vera', `${SHOP}/orders`);
  await page.getByRole('link', { name: 'Show who blocks them' }).click();
  await see(page.getByRole('row', { name: /^77 Blocks 1/ }));
  await see(page.getByRole('row', { name: /^82 Waits for 77.*name = \?/ }));
  await see(page.getByRole('button', { name: 'Terminate session 77', disabled: true }));
  await checkPage(page, 'database-activity');
});
