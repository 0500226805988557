import type { Request } from 'playwright-core';
import { expect, test } from 'vitest';
import type { BackupList, NewTicket, UnitSetList } from '../src/api';
import { api, button, checkPage, field, openAs, reviewAndApply, row, see, uniqueName } from './browser';

test('a project is deleted, and a backup store is created once although an answer is lost', async () => {
  const [project, store] = [uniqueName('spare'), uniqueName('vault')];
  await api('admin', 'POST', '/clusters/local/projects', { name: project });
  const page = await openAs('admin', '/projects', { expectedErrors: /ERR_FAILED/ });
  const dialog = page.getByRole('dialog');
  await see(row(page, 'shop').getByText('Admin'));
  await checkPage(page, 'projects');
  await page.getByRole('link', { name: project }).click();
  await see(page.getByText('This project has no backup store.'));
  await checkPage(page, 'project-empty');
  await button(page, 'Delete project').click();
  await button(dialog, 'Delete').click();
  await page.waitForURL('/projects');
  await row(page, project).waitFor({ state: 'detached' });

  await page.getByRole('link', { name: 'sandbox' }).click();
  await button(page, 'Create backup store').click();
  await field(dialog, 'Name').fill(store);
  await field(dialog, 'Bucket').fill('backups');
  await field(dialog, 'Backup encryption').selectOption('None');
  await button(dialog, 'Review').click();
  await see(button(dialog, 'Create'));
  // The hub creates the store, but the browser never learns that. Only the same Idempotency-Key lets the retry succeed.
  await page.route(
    /backup-stores\?reviewed=/,
    async (route) => {
      await route.fetch();
      await route.abort();
    },
    { times: 1 },
  );
  await button(dialog, 'Create').click();
  await see(dialog.getByText('The hub is unreachable'));
  await button(dialog, 'Create').click();
  await dialog.waitFor({ state: 'detached' });

  await button(row(page, store), 'Delete').click();
  await button(dialog, 'Delete').click();
  await dialog.waitFor({ state: 'detached' });
  await row(page, store).waitFor({ state: 'detached' });
});

test('the backups of a deleted database are restored into a new one', async () => {
  const name = uniqueName('restored');
  // Other tests need orders, so it only looks deleted.
  const list = await api<UnitSetList>('olivia', 'GET', '/unitsets');
  const json = { ...list, items: list.items.filter((item) => item.name !== 'orders') };
  const page = await openAs('olivia', '/projects/local/shop', {
    before: (page) => page.route('**/api/v1/unitsets?*', (route) => route.fulfill({ json })),
  });
  await see(button(row(page, 'orders'), 'Restore'));
  await checkPage(page, 'project');
  await button(row(page, 'orders'), 'Restore').click();
  await field(page, 'Name of the new database').fill(name);
  await field(page, 'Restore point').selectOption('orders-before-migration');
  await checkPage(page, 'project-restore');
  await reviewAndApply(page, 'Restore');
  await page.waitForURL(`/databases/local/shop/${name}`);
  const path = `/clusters/local/projects/shop/unitsets/${name}`;
  expect(JSON.stringify(await api('olivia', 'GET', path))).toContain('orders-before-migration');

  await page.goto('/projects/local/analytics');
  await see(page.getByText('This project does not exist, or you have no role in it.'));
  await api('olivia', 'DELETE', `${path}?confirm=${name}`);
});

test('an earlier database is marked, and is restored although its name is in use', async () => {
  // Other tests need orders, so its backups only look like those of an earlier database.
  const list = await api<BackupList>('olivia', 'GET', '/clusters/local/projects/shop/unitsets/orders/backups');
  const mark = { earlierDatabase: true, databaseSince: '2026-12-01T00:00:00Z' };
  const json = { ...list, pointInTime: false, items: list.items.map((item) => ({ ...item, ...mark })) };
  const page = await openAs('olivia', '/databases/local/shop/orders/backups', {
    before: (page) => page.route(/\/api\/v1\/.*\/backups(\?|$)/, (route) => route.fulfill({ json })),
  });
  await see(row(page, 'orders-before-migration').getByText('Earlier database with this name'));
  await checkPage(page, 'database-backups-earlier');

  await page.goto('/projects/local/shop');
  await see(row(page, 'Earlier database with this name'));
  await checkPage(page, 'project-earlier');
  await button(row(page, 'Earlier database with this name'), 'Restore').click();
  const preview = page.waitForRequest(/\/restores/);
  await button(page.getByRole('dialog'), 'Review').click();
  const newest = list.items.find(({ restorable }) => restorable);
  expect((await preview).postDataJSON()).toMatchObject({ backup: newest?.name, until: 'latest' });
});

test('the latest state of a recreated database is its own', async () => {
  const list = await api<BackupList>('olivia', 'GET', '/clusters/local/projects/shop/unitsets/orders/backups');
  const newest = list.items.find(({ restorable }) => restorable)!;
  const json = { ...list, items: [...list.items, { ...newest, name: 'of-the-earlier', earlierDatabase: true }] };
  const page = await openAs('olivia', '/databases/local/shop/orders/backups', {
    before: (page) => page.route(/\/api\/v1\/.*\/backups(\?|$)/, (route) => route.fulfill({ json })),
  });
  await see(row(page, 'of-the-earlier'));
  await button(page, 'Restore…').click();
  const preview = page.waitForResponse(/\/restores/);
  await button(page.getByRole('dialog'), 'Review').click();

  expect((await preview).request().postDataJSON()).toMatchObject({ backup: newest.name, until: 'latest' });
  expect((await preview).ok()).toBe(true);
});

test('the ticket for a restore offers each database that has had the name', async () => {
  const list = await api<BackupList>('olivia', 'GET', '/clusters/local/projects/shop/unitsets/orders/backups');
  const mark = { earlierDatabase: true, databaseSince: '2026-12-01T00:00:00Z' };
  const json = { ...list, items: list.items.map((item) => ({ ...item, ...mark })) };
  const values = 'set.cluster=local&set.project=shop&set.name=orders&set.newName=copy';
  const page = await openAs('olivia', `/tickets/new?workflow=restore-database&${values}`, {
    before: (page) => page.route(/\/api\/v1\/.*\/backups(\?|$)/, (route) => route.fulfill({ json })),
  });
  const previewWith = (text: string) => page.waitForRequest((sent) => sent.postData()?.includes(text) ?? false);
  const parametersOf = (sent: Request) => (sent.postDataJSON() as NewTicket).parameters;

  const chosen = previewWith('"until":"latest"');
  await field(page, 'Database with this name').selectOption({ index: 1 });
  expect(parametersOf(await chosen)).toMatchObject({ backup: list.items.find((one) => one.restorable)?.name });
  await checkPage(page, 'ticket-namesakes');

  const atTime = previewWith('2027-01-01');
  await field(page, 'Point in time').fill('2027-01-01T00:00:00Z');
  expect(parametersOf(await atTime)).not.toHaveProperty('backup');
});
