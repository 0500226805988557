import { expect, test } from 'vitest';
import type { AuditList, UnitSetDetail } from '../src/api';
import { api, button, checkPage, field, openAs, row, see } from './browser';

const SHOP = '/databases/local/shop';

test('the summary shows the topology, and reveals a login on request', async () => {
  const detail = await api<UnitSetDetail>('olivia', 'GET', '/clusters/local/projects/shop/unitsets/orders');
  const page = await openAs('olivia', `${SHOP}/orders`, { permissions: ['clipboard-read', 'clipboard-write'] });
  const cards = page.getByRole('group', { name: 'Diagram of the topology' }).getByRole('listitem');
  await see(cards.filter({ hasText: detail.row.primary }).getByText('Primary'));
  expect(await cards.filter({ hasText: 'Standby' }).count()).toBe(2);
  await see(cards.filter({ hasText: 'orders-readwrite' }));
  expect(await row(page.getByRole('table', { name: 'Units' }), 'Standby').count()).toBe(2);
  await see(page.getByText('Clients can write'));
  await checkPage(page, 'database-summary');

  const dialog = page.getByRole('dialog');
  await row(page, 'Administrator').getByRole('button').click();
  await button(dialog, 'Copy: password').click();
  await see(dialog.getByText('Copied'));
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe('recorded-secret');
  expect(await page.content()).not.toContain('recorded-secret');
  await button(dialog, 'Show password').click();
  await see(dialog.getByText('recorded-secret'));
  await checkPage(page, 'database-credentials');
  await page.keyboard.press('Escape');
  await dialog.waitFor({ state: 'detached' });
  const audit = await api<AuditList>('admin', 'GET', '/audit?filter=action:connection.reveal&limit=1');
  expect(audit.items[0]).toMatchObject({ user: 'olivia', object: 'orders' });
});

test('a problem has its hint, and a button that leads to the fix', async () => {
  const page = await openAs('olivia', `${SHOP}/billing`);
  await see(page.getByText("Clients can't write"));
  await see(page.getByText('Select an image that exists'));
  await checkPage(page, 'database-summary-down');
  await button(page, 'Edit spec').first().click();
  const dialog = page.getByRole('dialog');
  const editor = field(dialog, 'Spec as JSON');
  const spec = JSON.parse(await editor.inputValue()) as object;
  await editor.fill('{');
  await see(dialog.getByText('The spec must be a JSON object'));
  await editor.fill(JSON.stringify({ ...spec, pause: true }));
  const request = page.waitForRequest((sent) => sent.method() === 'PATCH');
  await button(dialog, 'Review').click();
  expect((await request).postDataJSON()).toEqual({ spec: { pause: true } });
  await see(button(dialog, 'Save'));
});

test('a viewer reads the YAML with the keyboard, and is told why the rest is disabled', async () => {
  const page = await openAs('vera', `${SHOP}/orders`);
  const disabled = (name: string | RegExp) => page.getByRole('button', { name, disabled: true });
  await see(disabled('Switch over'));
  await see(disabled(/^Credentials/));
  await button(page, 'More actions').press('Enter');
  await see(page.getByRole('menuitem', { name: /^Delete.*role Owner/, disabled: true }));
  await page.getByRole('menuitem', { name: 'View YAML' }).press('Enter');
  await see(page.getByRole('dialog').getByText('kind: UnitSet'));
  await page.keyboard.press('Escape');
  await expect.poll(() => page.evaluate(() => document.activeElement?.textContent)).toBe('More actions');

  await page.goto('/databases/local/analytics/warehouse');
  await see(page.getByRole('heading', { name: "You don't have permission" }));
  await page.goto(`${SHOP}/missing/logs`);
  await see(page.getByRole('heading', { name: 'Not found' }));
});

test('the timeline has the phases of a switchover, and who did what', async () => {
  await api('dev', 'POST', '/clusters/local/projects/shop/unitsets/orders/connection/reveal', {
    secret: 'orders-reader-connection',
  });
  const page = await openAs('oscar', `${SHOP}/orders/events`);
  await see(page.getByRole('listitem').filter({ hasText: 'Credentials read' }).getByText('by dev'));
  await see(page.getByText('<img src=x onerror=alert(1)>'));
  await see(page.getByText('More Kubernetes events'));
  await checkPage(page, 'database-timeline');
  await page.getByLabel('Kind of event').selectOption('Failovers and switchovers');
  await see(page.getByRole('list', { name: 'Phases' }).getByRole('listitem'));
  expect(await page.getByText('by dev').count()).toBe(0);

  await page.getByRole('searchbox').fill('no such event');
  await see(page.getByText('Nothing matches'));
});

test('every tab fits at 200 % zoom, in Chinese and in the dark theme', async () => {
  const page = await openAs('olivia', `${SHOP}/orders`, {
    viewport: { width: 640, height: 400 },
    locale: 'zh-CN',
    colorScheme: 'dark',
  });
  const tabs = page.getByRole('navigation', { name: '数据库页面' }).getByRole('link');
  await see(tabs);
  expect(await tabs.count()).toBe(11);
  for (const [index, tab] of (await tabs.all()).entries()) {
    await tab.press('Enter');
    await see(tab.and(page.locator('[aria-current]')));
    await checkPage(page, `database-zoom-dark-zh-${index}`);
  }
});
