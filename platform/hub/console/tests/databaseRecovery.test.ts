import { expect, test } from 'vitest';
import type { RecoveryList } from '../src/api';
import { api, button, checkPage, field, openAs, row, see } from './browser';

const BACKUPS = '/databases/local/shop/orders/backups';

test('a dropped table is recovered from the timeline, and that recovery is stopped', async () => {
  const page = await openAs('olivia', BACKUPS);
  const dialog = page.getByRole('dialog');
  await see(page.getByText('Searching the logs…'));
  await see(page.getByText("The oldest logs don't have the names of tables."));
  await page.getByRole('group', { name: 'Timeline' }).getByRole('button', { name: 'DROP TABLE public.items' }).click();
  await checkPage(page, 'recovery-form');
  await button(dialog, 'Review').click();
  await see(dialog.getByText('into a temporary set'));
  await checkPage(page, 'recovery-review');
  await button(dialog, 'Recover').click();

  const started = page.getByRole('article', { name: 'Table public.items of shop' });
  await see(started.getByText('Before DROP TABLE public.items'));
  const { items } = await api<RecoveryList>('vera', 'GET', '/clusters/local/projects/shop/unitsets/orders/recoveries');
  expect(items[0]).toMatchObject({ table: 'public.items', until: 'xid:912' });
  await button(started, 'Stop recovery').click();
  await button(dialog, 'Stop recovery').click();
  await started.waitFor({ state: 'detached' });

  await field(page, 'Filter by table').fill('other');
  const search = page.waitForResponse('**/accidents/search');
  await page.getByRole('button', { name: 'Search the logs' }).click();
  expect(await (await search).json()).toMatchObject({ searching: true, items: [] });
  await row(page, 'public.items').waitFor({ state: 'detached' });
});

test('an accident without a name asks for it, and a time or a new database can be chosen instead', async () => {
  const page = await openAs('olivia', BACKUPS);
  const dialog = page.getByRole('dialog');
  await see(row(page, 'DROP DATABASE blog'));
  await page
    .getByRole('button', { name: /^Show.*more/ })
    .last()
    .click();
  await button(page, 'Recover: DROP TABLE (name unknown)').click();
  await see(dialog.getByRole('button', { name: 'Review', disabled: true }));
  await button(dialog, 'Cancel').click();

  await button(page, 'Recover to a time…').click();
  await dialog.getByRole('radio', { name: 'A whole database' }).check();
  await field(dialog, 'Database').fill('shop');
  await button(dialog, 'Review').click();
  await see(dialog.getByText(/database shop as it was at/));
  await button(dialog, 'Cancel').click();

  await button(page, 'Restore into a new database: DROP DATABASE blog').click();
  await checkPage(page, 'recovery-restore');
  await button(dialog, 'Review').click();
  await see(dialog.getByText(/up to xid:869, just before DROP DATABASE blog/));
});

test('a migration is one accident, and a restore point offers all that has followed it', async () => {
  const page = await openAs('olivia', BACKUPS);
  const dialog = page.getByRole('dialog');
  await see(row(page, 'DROP COLUMN public.users (email)').getByText('12,500 rows'));
  await button(page, 'Recover: UPDATE public.prices and 3 more').click();
  await see(dialog.getByText('before all 3 transactions'));
  await checkPage(page, 'recovery-whole');
  await button(dialog, 'Review').click();
  await see(dialog.getByText(/schema crm and tables public.prices, public.users of database shop/));
  await button(dialog, 'Cancel').click();

  await button(page, 'Recover: Restore point before-v42').click();
  await field(dialog, 'Database').fill('shop');
  await field(dialog, 'Table names').fill('items\n\n users ');
  await button(dialog, 'Review').click();
  await see(dialog.getByText(/tables items, users of database shop as it was at restore point before-v42/));
  await button(dialog, 'Cancel').click();

  await button(page, 'Create restore point…').click();
  await field(dialog, 'Name').fill('before-v43');
  await button(dialog, 'Review').click();
  await see(dialog.getByText('Create restore point before-v43 in orders.'));
});

test('a viewer sees progress, results and accidents, and can start nothing', async () => {
  const page = await openAs('vera', BACKUPS);
  await see(page.getByText('Step 3 of 6'));
  await page
    .getByRole('button', { name: /^Show.*more/ })
    .first()
    .click();
  await see(row(page, 'public.prices_recovered').getByText('12,500'));
  await see(page.getByText('run: UPDATE public.prices SET'));
  await see(page.getByText('Database shop had no table itmes.'));
  await see(row(page, '<b>${cart}').getByRole('button', { name: /^Recover/, disabled: true }));
  await checkPage(page, 'recovery-results');
  await page
    .getByRole('button', { name: /^2 entries/ })
    .first()
    .click();
  await expect
    .poll(() => page.getByRole('table', { name: 'Accidents and restore points' }).locator('tbody tr').count())
    .toBe(2);
});

test('an inspected recovery shows how to query it, and offers a move and the load', async () => {
  const page = await openAs('olivia', BACKUPS);
  const dialog = page.getByRole('dialog');
  const inspected = page.getByRole('article', { name: 'Database crm' });
  await see(inspected.getByText('upm connect recovery-1 -n shop'));
  await checkPage(page, 'recovery-inspection');

  await button(inspected, 'Move forward').click();
  await dialog.getByRole('radio', { name: 'Just before an accident' }).check();
  await button(dialog, 'Review').click();
  await see(dialog.getByText(/to the state just before DROP TABLE public.items/));
  await button(dialog, 'Cancel').click();

  await button(inspected, 'Load data').click();
  await see(dialog.getByText('Changes that were made in the temporary server are not loaded.'));
});
