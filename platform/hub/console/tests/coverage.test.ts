import { expect, test } from 'vitest';
import { api, button, checkPage, field, openAs, reviewAndApply, row, see } from './browser';

test('the coverage lists the unprotected databases first, and filters by state', async () => {
  const page = await openAs('admin', '/');
  await page.getByRole('link', { name: 'Show the backup coverage' }).click();
  await see(row(page, 'orders').getByText('Protected', { exact: true }));
  expect(await page.getByRole('row').nth(1).innerText()).toContain('Unprotected');
  await see(row(page, 'events').getByText('Its engine has no backups.'));
  await see(row(page, 'warehouse').getByText('Unknown', { exact: true }));
  await checkPage(page, 'coverage');

  await field(page, 'Coverage').selectOption('Unprotected');
  await page.getByRole('link', { name: 'orders', exact: true }).waitFor({ state: 'detached' });
  await page.getByRole('link', { name: 'sessions', exact: true }).click();
  await page.waitForURL('/databases/local/shop/sessions/backups');
});

test('the coverage is in Chinese too, and has only the projects of its user', async () => {
  const page = await openAs('vera', '/coverage', { locale: 'zh-CN' });
  await see(row(page, 'sessions').getByText('未受保护'));
  expect(await row(page, 'warehouse').count()).toBe(0);
  await checkPage(page, 'coverage-zh');
});

test('a database without backups has a warning, and can be declared disposable', async () => {
  const path = '/clusters/local/projects/shop/unitsets/sessions';
  const page = await openAs('olivia', '/databases/local/shop/sessions');
  await see(page.getByText('This database is unprotected'));
  await checkPage(page, 'summary-no-backup');
  await button(page, 'Disposable: Off').click();
  await page.getByRole('dialog').getByLabel('Losing the data is acceptable').check();
  await reviewAndApply(page, 'Set whether it is disposable');
  await see(button(page, 'Disposable: Yes'));
  await api('olivia', 'POST', `${path}/operations`, { operation: 'disposable', parameters: { disposable: false } });
});

test('the warning about missing backups has a button for each remedy', async () => {
  const page = await openAs('olivia', '/databases/local/shop/sessions');
  const dialog = page.getByRole('dialog');
  await see(page.getByText('To schedule backups, set spec.backup.'));

  await button(page, 'Set whether it is disposable').click();
  await see(dialog.getByLabel('Losing the data is acceptable'));
  await button(dialog, 'Cancel').click();
  await button(page, 'Show backups').click();
  await page.waitForURL('/databases/local/shop/sessions/backups');
});
