import { test } from 'vitest';
import { button, checkPage, field, openAs, row, see } from './browser';

// OidcIT runs this with a hub that trusts a real Dex, whose certificate is self-signed.
test.runIf(process.env.UPM_HUB_TEST_OIDC)("a login through the identity provider gets its group's role", async () => {
  const admin = await openAs('admin', '/users/roles');
  const dialog = admin.getByRole('dialog');
  await button(admin, 'Grant role').click();
  await field(dialog, 'Grant to').selectOption('group');
  await field(dialog, 'Name').fill('oidc:authors');
  await field(dialog, 'Project').selectOption('shop');
  await button(dialog, 'Review').click();
  await see(dialog.getByText('Group oidc:authors has no enabled member'));
  await button(dialog, 'Grant role').click();
  await see(row(admin, 'oidc:authors').getByText('No enabled account'));

  const page = await openAs(null, '/databases?project=shop', { ignoreHTTPSErrors: true });
  await checkPage(page, 'login-oidc');
  await page.getByRole('link', { name: /^Sign in with/ }).click();
  await page.waitForURL('/databases?project=shop');
  await see(page.getByRole('link', { name: 'orders', exact: true }));
  await see(page.getByText('Kilgore Trout'));
  await admin.reload();
  await see(row(admin, 'oidc:authors').getByText('1 account'));

  await button(page, 'Sign out').click();
  await page.waitForURL('/login');
});
