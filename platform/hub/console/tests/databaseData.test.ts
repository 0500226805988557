import { afterAll, beforeAll, expect, test } from 'vitest';
import type { BackupList, DatabaseUserList, UnitSetDetail } from '../src/api';
import { api, button, checkPage, field, openAs, reviewAndApply, row, see, uniqueName } from './browser';

const SHOP = '/databases/local/shop';
const SETS = '/clusters/local/projects/shop/unitsets';

/** No runtime observes a changed spec here, so the recorded sets would wait for it in all later tests. */
const SCRATCH = uniqueName('scratch');
beforeAll(() =>
  api('olivia', 'POST', SETS, { name: SCRATCH, engine: 'postgresql', version: '17.10', mode: 'rpl_async' }),
);
afterAll(() => api('olivia', 'DELETE', `${SETS}/${SCRATCH}?confirm=${SCRATCH}`));

const specOf = async (name: string) => (await api<UnitSetDetail>('olivia', 'GET', `${SETS}/${name}`)).spec;

test('a restore to a local time leads to the new database, which is then deleted', async () => {
  const name = uniqueName('copy');
  // The log backups of this set cover the time. Otherwise the hub would wait for an agent to archive more.
  const sets = '/clusters/local/projects/analytics/unitsets';
  const { restorableFrom } = await api<BackupList>('admin', 'GET', `${sets}/warehouse/backups`);
  const target = new Date(Date.parse(restorableFrom!) + 1000);
  const page = await openAs('admin', '/databases/local/analytics/warehouse/backups', { timezoneId: 'Asia/Shanghai' });
  const dialog = page.getByRole('dialog');
  await see(row(page, 'Succeeded'));
  await checkPage(page, 'database-backups');
  await button(page, 'Restore…').click();
  await field(dialog, 'Name of the new database').fill(name);
  await dialog.getByRole('radio', { name: 'A point in time' }).check();
  await field(dialog, 'Date and time').fill('2001-01-01 00:00');
  await see(dialog.getByText('The earliest time that can be restored is'));
  await field(dialog, 'Date and time').fill(target.toLocaleString('sv', { timeZone: 'Asia/Shanghai' }));
  await checkPage(page, 'database-restore');
  await reviewAndApply(page, 'Restore');

  await page.waitForURL(`/databases/local/analytics/${name}`);
  await see(page.getByRole('heading', { name: `${name} is starting from a backup` }));
  expect((await api<UnitSetDetail>('admin', 'GET', `${sets}/${name}`)).spec).toMatchObject({
    restoreFrom: { parameters: { until: `${target.toISOString().slice(0, 19)}Z` } },
  });
  await checkPage(page, 'database-restoring');

  await button(page, 'More actions').click();
  await page.getByRole('menuitem', { name: 'Delete' }).click();
  await dialog.getByRole('radio', { name: 'Delete the volumes' }).check();
  await button(dialog, 'Review').click();
  await field(dialog, `Type ${name} to confirm`).fill(name);
  await button(dialog, 'Delete').click();
  await page.waitForURL('/databases');
});

test('a schedule is set and removed, and a backup is taken and deleted', async () => {
  const page = await openAs('olivia', `${SHOP}/${SCRATCH}/backups`);
  const dialog = page.getByRole('dialog');
  await button(page, 'Set up schedule').click();
  await field(dialog, 'Full backups').selectOption('Every hour');
  await field(dialog, 'Retention').fill('30d');
  await checkPage(page, 'database-schedule');
  await reviewAndApply(page, 'Save');
  expect((await specOf(SCRATCH)).backup).toEqual({
    store: 's3',
    schedule: '0 * * * *',
    keepFor: '30d',
    action: 'physical-backup',
  });
  await button(page, 'Remove schedule').click();
  await button(dialog, 'Remove schedule').click();
  await see(page.getByText('This database is not backed up automatically.'));

  await page.goto(`${SHOP}/reports/backups`);
  await button(page, 'Back up now').click();
  await field(dialog, 'Method').selectOption('Logical backup');
  await see(dialog.getByRole('button', { name: 'Review', disabled: true }));
  await field(dialog, 'Database').fill('shop');
  await reviewAndApply(page, 'Back up now');
  const [backup] = (await api<BackupList>('olivia', 'GET', `${SETS}/reports/backups`)).items;
  expect(backup).toMatchObject({ action: 'logical-backup' });
  await button(page, `Delete ${backup!.name}`).click();
  await field(dialog, 'Type .* to confirm').fill(backup!.name);
  await button(dialog, 'Delete').click();
  await dialog.waitFor({ state: 'detached' });
});

test('a parameter is found, checked, saved after its plan, and reset', async () => {
  const page = await openAs('olivia', `${SHOP}/${SCRATCH}/parameters`);
  const dialog = page.getByRole('dialog');
  const input = page.getByRole('textbox', { name: 'max_connections', exact: true });
  await page.getByRole('searchbox').fill('max connections');
  await input.fill('0');
  expect(await input.getAttribute('aria-invalid')).toBe('true');
  await input.fill('321');
  await checkPage(page, 'database-parameters');
  await api('olivia', 'PATCH', `${SETS}/${SCRATCH}/parameters`, { parameters: { max_connections: '300' } });
  await see(page.getByLabel(/\(1\)/));
  await button(page, 'Review and save').click();
  await see(row(dialog, 'max_connections').getByText('300'));
  await button(dialog, 'Review').click();
  await see(dialog.getByText('take effect only after a restart'));
  await button(dialog, 'Save').click();
  await dialog.waitFor({ state: 'detached' });
  expect(await specOf(SCRATCH)).toMatchObject({ parameters: { max_connections: '321' } });

  await page.goto(`${SHOP}/${SCRATCH}/parameters?show=changed`);
  await button(page, 'Reset max_connections to its default').click();
  await button(page, 'Review and save').click();
  await button(dialog, 'Save').click();
  await input.waitFor({ state: 'detached' });
  await page.reload();

  await button(page, 'Add parameter').click();
  await field(dialog, 'Name').fill('app.tenant');
  await field(dialog, 'Value').fill('blue');
  await button(dialog, 'Review').click();
  await see(dialog.getByText(`upm set ${SCRATCH} app.tenant=blue`));
});

test('a developer creates a database and a user, changes the grants, and deletes both', async () => {
  const [database, user] = [uniqueName('books'), uniqueName('clerk')].map((name) => name.replace('-', '_')) as [
    string,
    string,
  ];
  const page = await openAs('dev', `${SHOP}/orders/access`);
  const dialog = page.getByRole('dialog');
  await button(page, 'Add database').click();
  await field(dialog, 'Name').fill(database);
  await field(dialog, 'Extensions').fill('pg_trgm');
  expect(await field(dialog, 'Owner').count()).toBe(1);
  expect(await dialog.getByText('updates').count()).toBe(0);
  await reviewAndApply(page, 'Create');
  await see(row(page, database).getByText('pg_trgm'));

  await button(page, 'Create user').click();
  await field(dialog, 'Name').fill(user);
  await button(dialog, 'Add to Grants').click();
  await page.keyboard.type(database);
  await dialog.getByLabel('SELECT').check();
  await checkPage(page, 'database-user');
  await reviewAndApply(page, 'Create');
  await button(page, `Edit user ${user}`).click();
  await dialog.getByLabel('INSERT').check();
  await reviewAndApply(page, 'Save');
  await see(row(page, user).getByText('SELECT, INSERT'));
  const { items } = await api<DatabaseUserList>('dev', 'GET', `${SETS}/orders/database-users`);
  expect(items.find(({ inEngine }) => inEngine === user)?.grants).toEqual([
    { database, privileges: ['SELECT', 'INSERT'] },
  ]);
  await checkPage(page, 'database-access');

  await button(page, `Delete user ${user}`).click();
  await dialog.getByRole('radio', { name: 'Stop managing' }).check();
  await see(dialog.getByText('can still sign in with its password'));
  await reviewAndApply(page, 'Stop managing');
  await button(page, `Delete database ${database}`).click();
  await dialog.getByRole('radio', { name: 'Drop it' }).check();
  await button(dialog, 'Review').click();
  await see(field(dialog, `Type ${database} to confirm`));
  await button(dialog, 'Back').click();
  await dialog.getByRole('radio', { name: 'Stop managing' }).check();
  await reviewAndApply(page, 'Stop managing');
  await row(page, database).waitFor({ state: 'detached' });
});

test('hundreds of users are paged and searched', async () => {
  const page = await openAs('dev', `${SHOP}/orders`);
  const { items } = await api<DatabaseUserList>('dev', 'GET', `${SETS}/orders/database-users`);
  const many = Array.from({ length: 300 }, (_, at) => ({ ...items[0]!, name: `u${at}`, inEngine: `tenant_${at}_` }));
  await page.route('**/database-users', (route) => route.fulfill({ json: { items: many } }));
  await page.goto(`${SHOP}/orders/access`);

  await see(page.getByText('Showing 25 of 300'));
  expect(await row(page, 'tenant_').count()).toBe(25);
  await button(page, 'Next page').click();
  await see(row(page, 'tenant_25_'));
  await page.getByRole('searchbox', { name: 'Search by name: Users' }).fill('_299');
  await see(row(page, 'tenant_299_'));
  await checkPage(page, 'database-many-users');
});

test('what an engine lacks is hidden', async () => {
  const page = await openAs('admin', `${SHOP}/sessions/access`);
  await see(button(page, 'Create user'));
  expect(await button(page, 'Add database').count()).toBe(0);
  await page.goto('/databases/local/analytics/events/backups');
  await see(page.getByText('This engine has no backups to a bucket'));
  await page.goto('/databases/local/analytics/registry/backups');
  await see(button(page, 'Back up now'));
  await page.getByRole('link', { name: 'Databases & users' }).waitFor({ state: 'detached' });
});
