import { expect, test } from 'vitest';
import type { Me } from '../src/api';
import {
  api,
  button,
  checkPage,
  field,
  hubUrl,
  openAs,
  password,
  reviewAndApply,
  row,
  see,
  signIn,
  uniqueName,
} from './browser';

const MARKUP = '<img src=x onerror=alert(1)> <b>Kim</b>';

test('an administrator creates a user, a group and a role, and takes them away again', async () => {
  const [name, group] = [uniqueName('kim'), uniqueName('dba')];
  const page = await openAs('admin', '/users');
  const dialog = page.getByRole('dialog');
  const tab = (label: string) => page.getByRole('main').getByRole('link', { name: label, exact: true });
  await button(page, 'Create user').click();
  await field(dialog, 'Username').fill(name);
  await field(dialog, 'Display name').fill(MARKUP);
  await button(dialog, 'Create').click();
  await expect.poll(() => field(dialog, 'New password').getAttribute('aria-invalid')).toBe('true');
  await checkPage(page, 'users-create-invalid');
  await field(dialog, 'New password').fill(password);
  await field(dialog, 'Repeat the password').fill(password);
  await button(dialog, 'Create').click();
  await see(row(page, name).getByText(MARKUP));
  expect(await page.getByRole('table').locator('img, b').count()).toBe(0);
  await checkPage(page, 'users');

  await tab('Groups').click();
  await button(page, 'Create group').click();
  await field(dialog, 'Name').fill(group);
  await field(dialog, 'Members').fill(name);
  await button(dialog, 'Create').click();
  await see(row(page, group));
  await checkPage(page, 'groups');
  await button(row(page, group), 'Grant role').click();
  await field(dialog, 'Project').selectOption('shop');
  await dialog.getByRole('radio', { name: 'Admin' }).check();
  await checkPage(page, 'roles-grant');
  await reviewAndApply(page, 'Grant role');
  await tab('Role bindings').click();
  await see(row(page, group).getByText('Admin'));
  await checkPage(page, 'roles');

  const cookie = { name: 'upm_session', value: await signIn(name), url: hubUrl };
  const projectAdmin = await openAs(null, '/users', { before: (other) => other.context().addCookies([cookie]) });
  await projectAdmin.waitForURL('/users/roles');
  await see(row(projectAdmin, 'olivia'));
  expect(await row(projectAdmin, 'administrators').count()).toBe(0);

  await button(row(page, group), 'Revoke').click();
  await button(dialog, 'Revoke').click();
  await row(page, group).waitFor({ state: 'detached' });
  await tab('Users').click();
  await button(row(page, name), 'Delete').click();
  await checkPage(page, 'users-delete');
  await button(dialog, 'Disable instead').click();
  await dialog.getByLabel('Disabled').check();
  await button(dialog, 'Save').click();
  await see(row(page, name).getByText('Disabled'));
  await button(row(page, name), 'Delete').click();
  await button(dialog, 'Delete').click();
  await dialog.waitFor({ state: 'detached' });
  await row(page, name).waitFor({ state: 'detached' });
});

test('the audit log is filtered, shown in detail, exported and verified', async () => {
  const name = uniqueName('audited');
  await api('admin', 'POST', '/users', { name, password, displayName: MARKUP });
  await api('admin', 'DELETE', `/users/${name}`);
  const page = await openAs('admin', '/audit');
  await button(page, 'Verify integrity').click();
  await see(page.getByText('The audit log is intact'));
  await checkPage(page, 'audit');

  await page.getByRole('searchbox').fill(`object:${name}`);
  await expect.poll(() => page.locator('tbody tr').count()).toBe(2);
  await button(row(page, 'user.create'), 'Details').click();
  await see(page.getByRole('dialog').getByText(MARKUP));
  await checkPage(page, 'audit-entry');
  await page.keyboard.press('Escape');

  const download = page.waitForEvent('download');
  await page.getByRole('link', { name: 'Export JSON Lines' }).click();
  const chunks = (await (await download).createReadStream()).toArray() as Promise<Buffer[]>;
  expect(
    Buffer.concat(await chunks)
      .toString()
      .trim()
      .split('\n'),
  ).toHaveLength(2);

  await field(page, 'Until').fill('2001-01-01T00:00');
  await see(page.getByText('Nothing matches the filters'));
});

test('the audit search finds a time as the table shows it', async () => {
  const name = uniqueName('timed');
  await api('admin', 'POST', '/users', { name, password });
  const page = await openAs('admin', `/audit?q=${name}`, { timezoneId: 'Asia/Kolkata' });
  const shown = await row(page, name).locator('time').first().innerText();

  for (const text of [shown, /\d\d:\d\d/.exec(shown)![0]]) {
    await page.getByRole('searchbox').fill(`${name} Feb 3, 2001`);
    await see(page.getByText('Nothing matches the filters'));
    await page.getByRole('searchbox').fill(`${name} ${text}`);
    await see(row(page, name));
  }
  await api('admin', 'DELETE', `/users/${name}`);
});

test('a user creates and revokes a token, ends a session, and changes the password', async () => {
  const name = uniqueName('self');
  await api('admin', 'POST', '/users', { name, password });
  const [cookie, otherSession] = [{ name: 'upm_session', value: await signIn(name), url: hubUrl }, await signIn(name)];
  const me = (headers: Record<string, string>) => fetch(`${hubUrl}/api/v1/me`, { headers });
  const page = await openAs(null, '/account', {
    permissions: ['clipboard-read', 'clipboard-write'],
    before: (page) => page.context().addCookies([cookie]),
  });
  const dialog = page.getByRole('dialog');

  await button(page, 'Create token').click();
  await field(dialog, 'Name').fill('deploy');
  await button(dialog, 'Create').click();
  await button(page, 'Copy: API token').click();
  await see(page.getByText('Copied'));
  const bearer = { Authorization: `Bearer ${await page.evaluate(() => navigator.clipboard.readText())}` };
  expect(((await (await me(bearer)).json()) as Me).name).toBe(name);
  await checkPage(page, 'account');
  await button(row(page, 'deploy'), 'Revoke').click();
  await button(dialog, 'Revoke').click();
  await see(page.getByText('You have no API tokens.'));
  expect((await me(bearer)).status).toBe(401);

  await button(page, 'End session').click();
  await button(dialog, 'End session').click();
  await see(page.getByText('The session was ended'));
  expect((await me({ Cookie: `upm_session=${otherSession}` })).status).toBe(401);

  await button(page, 'Change password').click();
  await field(dialog, 'Current password').fill(password);
  await field(dialog, 'New password').fill('another long password');
  await field(dialog, 'Repeat the password').fill('another long password');
  await button(dialog, 'Change password').click();
  await see(page.getByText('Your password was changed'));
  await expect(signIn(name, 'another long password')).resolves.toBeTruthy();
  await api('admin', 'DELETE', `/users/${name}`);
});
