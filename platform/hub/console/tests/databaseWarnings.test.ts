import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import type { Change, UnitSetDetail } from '../src/api';
import { button, checkPage, field, openAs, reviewAndApply, row, see } from './browser';

const ORDERS = '/databases/local/shop/orders';

test('a warning that the review did not have stays on the screen', async () => {
  const warning = 'the restore may lack the last changes';
  const page = await openAs('olivia', `${ORDERS}/backups`);
  let planned: Change;
  await page.route('**/restores*', async (route) => {
    if (route.request().url().includes('dryRun')) {
      planned = (await (await route.fetch()).json()) as Change;
      return route.fulfill({ json: planned });
    }
    const created = { kind: 'UnitSet', name: 'orders' };
    return route.fulfill({ json: { ...planned, state: 'started', created, warnings: [...planned.warnings, warning] } });
  });

  await button(page, 'Restore…').click();
  await reviewAndApply(page, 'Restore');

  await see(page.getByText(warning, { exact: true }));
  await page.mouse.move(0, 0);
  await page.locator('.upm-toasts').getByText('Restore orders into the new database').waitFor({ state: 'detached' });
  expect(await page.getByText(warning).count()).toBe(1);
});

test('the recovery window shows its gaps and its end', async () => {
  const gap = { from: '2026-01-02T03:00:00Z', until: '2026-01-02T04:00:00Z' };
  const observed = { restorableFrom: '2026-01-01T00:00:00Z', restorableUntil: '2026-01-03T00:00:00Z' };
  const before = (page: Page) =>
    page.route('**/api/**/unitsets/orders/backups*', async (route) => {
      const list = (await (await route.fetch()).json()) as object;
      await route.fulfill({
        json: {
          ...list,
          ...observed,
          gaps: [gap],
          archivingFails: true,
          endUnknown: true,
          lastObserved: observed.restorableUntil,
        },
      });
    });
  const page = await openAs('olivia', `${ORDERS}/backups`, { before });

  await see(page.getByText('Cannot be restored:'));
  await see(page.getByText('Later changes are not known to be archived.'));
  await see(page.getByText('The end of the archived logs is unknown. At the last report'));
  await checkPage(page, 'database-recovery-gap');
});

test("a topology's server is not called a Kubernetes node", async () => {
  const about = 'PostgresReplication orders, server orders-1';
  const concern = { about, condition: '', reason: '', message: 'there is no primary', advice: '', node: 'orders-1' };
  const before = (page: Page) =>
    page.route('**/api/**/unitsets/orders', async (route) => {
      const detail = (await (await route.fetch()).json()) as UnitSetDetail;
      await route.fulfill({ json: { ...detail, status: { ...detail.status, concerns: [concern] } } });
    });
  const page = await openAs('olivia', ORDERS, { before });

  await see(page.getByText(about));
  expect(await page.getByText('node orders-1').count()).toBe(0);
});

test('buttons follow the remedies, and not the commands in a message', async () => {
  const status = {
    concerns: [],
    warnings: ['Run upm stop orders.', 'This one names no command.'],
    warningRemedies: [[], [{ operation: 'restart', parameters: { unit: 'orders-1' } }, { page: 'operations' }]],
  };
  const before = (page: Page) =>
    page.route('**/api/**/unitsets/orders', async (route) => {
      const detail = (await (await route.fetch()).json()) as UnitSetDetail;
      await route.fulfill({ json: { ...detail, status: { ...detail.status, ...status } } });
    });
  const page = await openAs('olivia', ORDERS, { before });
  const buttonsOf = (text: string) => page.getByText(text).locator('..').getByRole('button').allInnerTexts();

  await expect.poll(() => buttonsOf('names no command')).toEqual(['Restart orders-1', 'Show operations']);
  expect(await buttonsOf('Run upm stop')).toEqual([]);
});

test('credentials without a password offer none', async () => {
  const page = await openAs('olivia', ORDERS);
  const dialog = page.getByRole('dialog');
  await page.route('**/connection/reveal', (route) =>
    route.fulfill({ json: { entries: { host: 'kv.shop.svc', port: '2379', type: 'acme', provider: 'upm' } } }),
  );

  await row(page, 'Administrator').getByRole('button').click();

  await see(dialog.getByText('acme'));
  expect(await button(dialog, 'Show password').count()).toBe(0);
});

test('a command says that its manifest lacks the secrets', async () => {
  const page = await openAs('olivia', `${ORDERS}/backups`);
  const dialog = page.getByRole('dialog', { name: 'Create backup store' });
  await button(page, 'Back up now').click();
  await button(page, 'Create backup store').click();
  await field(dialog, 'Name').fill('only-planned');
  await field(dialog, 'Bucket').fill('backups');
  await field(dialog, 'Backup encryption').selectOption('None');
  await field(dialog, 'Access key').fill('an-access-key');
  await field(dialog, 'Secret key').fill('a-secret-key');

  await button(dialog, 'Review').click();

  await see(dialog.getByText('Replace each (hidden)'));
});
