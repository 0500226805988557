import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import type { ApprovalRuleList, DatabaseUserList, OperationList, UserList } from '../src/api';
import { api, button, checkPage, field, hubUrl, openAs, password, row, see, signIn, uniqueName } from './browser';

const ORDERS = '/clusters/local/projects/shop/unitsets/orders';

async function addUser(name: string, groups: string[]) {
  await api('admin', 'POST', '/users', { name, password, groups });
  onTestFinished(() => api('admin', 'DELETE', `/users/${name}`));
}

/** Opens a page as a second administrator. */
async function openAsColleague(path: string) {
  const name = uniqueName('colleague');
  await addUser(name, ['administrators']);
  const cookie = { name: 'upm_session', value: await signIn(name), url: hubUrl };
  return openAs(null, path, { before: (page) => page.context().addCookies([cookie]) });
}

/** Returns a list that collects the page's writes, other than dry runs. */
function writesOf(page: Page) {
  const writes: string[] = [];
  page.on('request', (sent) => {
    if (sent.method() !== 'GET' && !sent.url().includes('dryRun')) writes.push(`${sent.method()} ${sent.url()}`);
  });
  return writes;
}

test('two administrators edit a user at once, and the lock-out stays', async () => {
  const name = uniqueName('bob');
  await addUser(name, ['night-shift']);
  const [first, second] = [await openAs('admin', '/users'), await openAsColleague('/users')];
  const [dialog, otherDialog] = [first.getByRole('dialog'), second.getByRole('dialog')];
  await button(row(first, name), 'Edit').click();
  await field(dialog, 'Display name').fill('Robert');

  await button(row(second, name), 'Edit').click();
  await otherDialog.getByLabel('Disabled').check();
  await field(otherDialog, 'Groups').fill('');
  await button(otherDialog, 'Save').click();
  await otherDialog.waitFor({ state: 'detached' });

  await button(dialog, 'Save').click();
  await see(dialog.getByText('Someone else has changed this'));
  await see(row(dialog, 'groups').getByText('night-shift'));
  expect(await field(dialog, 'Display name').inputValue()).toBe('Robert');
  expect(await dialog.getByLabel('Disabled').isChecked()).toBe(true);
  await checkPage(first, 'users-conflict');
  await button(dialog, 'Save').click();
  await dialog.waitFor({ state: 'detached' });

  const { items } = await api<UserList>('admin', 'GET', '/users');
  expect(items.find((user) => user.name === name)).toMatchObject({ displayName: 'Robert', disabled: true, groups: [] });
});

test('a rule shows its typo, and keeps the approvals that a colleague has raised', async () => {
  const name = uniqueName('two-eyes');
  const rule = { projects: ['sandbox'], actions: ['project.delete'] };
  await api('admin', 'PUT', `/approval-rules/${name}`, { ...rule, approvals: 1 });
  onTestFinished(() => api('admin', 'DELETE', `/approval-rules/${name}`));
  const page = await openAs('admin', '/approvals');
  const dialog = page.getByRole('dialog');
  await see(row(page, name).getByText('It matches 1 project now: local/sandbox'));
  await row(page, name).getByRole('button', { name: /^Edit/ }).click();
  await field(dialog, 'Projects').fill('snadbox');
  await see(dialog.getByText('There is no project snadbox.'));
  await checkPage(page, 'rule-typo');
  await field(dialog, 'Projects').fill('sandbox');
  await field(dialog, 'Description').fill('Nobody deletes it alone.');

  await api('admin', 'PUT', `/approval-rules/${name}`, { ...rule, approvals: 2 });
  await button(dialog, 'Save').click();
  await see(dialog.getByText('Someone else has changed this'));
  await button(dialog, 'Save').click();
  await dialog.waitFor({ state: 'detached' });

  const { items } = await api<ApprovalRuleList>('admin', 'GET', '/approval-rules');
  expect(items.find((saved) => saved.name === name)).toMatchObject({
    approvals: 2,
    description: 'Nobody deletes it alone.',
  });
});

test('a review does not delete a recreated user', async () => {
  const name = uniqueName('app');
  const find = async () =>
    (await api<DatabaseUserList>('dev', 'GET', `${ORDERS}/database-users`)).items.find(
      (user) => user.inEngine === name,
    );
  await api('dev', 'POST', `${ORDERS}/database-users`, { name });
  const remove = async () => api<void>('dev', 'DELETE', `${ORDERS}/database-users/${(await find())!.name}?drop=false`);
  onTestFinished(remove);
  const page = await openAs('dev', '/databases/local/shop/orders/access');
  const dialog = page.getByRole('dialog');
  await button(page, `Delete user ${name}`).click();
  expect(await dialog.getByRole('radio', { name: 'Drop it' }).isChecked()).toBe(true);
  await button(dialog, 'Review').click();
  await field(dialog, `Type ${name} to confirm`).fill(name);

  await remove();
  await api('dev', 'POST', `${ORDERS}/database-users`, { name });
  await button(dialog, 'Delete').click();

  await see(dialog.getByText('recreated since the review'));
  expect(await find()).toMatchObject({ dropsOnDelete: false });
});

test('a user whose drop is pending can only be kept', async () => {
  const name = `leaver${Date.now()}`;
  await api('dev', 'POST', `${ORDERS}/database-users`, { name });
  const page = await openAs('dev', '/databases/local/shop/orders/access');
  const dialog = page.getByRole('dialog');
  await button(page, `Delete user ${name}`).click();
  await button(dialog, 'Review').click();
  await field(dialog, `Type ${name} to confirm`).fill(name);
  await button(dialog, 'Delete').click();

  const row = page.getByRole('row', { name });
  await see(button(row, `Cancel drop of ${name}`));
  expect(await row.getByRole('button', { name: /^Edit/ }).getAttribute('aria-disabled')).toBe('true');
  await button(row, `Cancel drop of ${name}`).click();
  expect(await dialog.getByRole('radio').count()).toBe(1);
  await button(dialog, 'Review').click();
  await see(dialog.getByText('can still sign in with its password'));
  await button(dialog, 'Stop managing').click();
  await row.waitFor({ state: 'detached' });
});

test('a double click neither skips the review nor acts twice, and a failure is reported on another page', async () => {
  const page = await openAs('olivia', '/databases/local/shop/reports/operations');
  const dialog = page.getByRole('dialog');
  const operations = '/clusters/local/projects/shop/unitsets/reports/operations';
  const calls = async () => (await api<OperationList>('olivia', 'GET', operations)).items.length;
  const before = await calls();
  const writes = writesOf(page);
  await button(page, 'Rebuild indexes').click();
  await button(dialog, 'Review').dblclick({ delay: 150 });
  await see(button(dialog, 'Back'));
  expect(writes).toEqual([]);
  await button(dialog, 'Run').dblclick();
  await dialog.waitFor({ state: 'detached' });
  expect(writes).toHaveLength(1);
  expect(await calls()).toBe(before + 1);

  // The recorded cluster has no agent that could fail the call, so that answer is staged.
  await page.getByRole('navigation', { name: 'Main navigation' }).getByText('Projects').click();
  await page.route('**/me/changes/*', (route) =>
    route.fulfill({ json: { state: 'failed', message: 'The index is gone.' } }),
  );
  await see(page.getByText('The change has failed'));
  await see(page.getByText('The index is gone.'));
  await checkPage(page, 'outcome-failed');
});

test('a refusal offers its remedy as a button', async () => {
  const page = await openAs('olivia', '/databases/local/shop/archive/backups');
  const dialog = page.getByRole('dialog');
  await button(page, 'Back up now').click();
  await button(dialog, 'Review').click();
  await see(dialog.getByText('a backup needs a running unit'));
  expect(await dialog.innerText()).not.toContain('upm start');
  await checkPage(page, 'remedy');
  await dialog.getByRole('button', { name: /^Start/ }).click();
  await see(page.getByRole('dialog', { name: /Start/ }));
});

test('the Delete dialog of a database that a colleague has deleted does not open again for a new one', async () => {
  const name = uniqueName('reborn');
  const sets = '/clusters/local/projects/shop/unitsets';
  const create = () => api('admin', 'POST', sets, { name, engine: 'redis' });
  const remove = () => api<undefined>('admin', 'DELETE', `${sets}/${name}?confirm=${name}`);
  await create();
  const page = await openAs('olivia', `/databases/local/shop/${name}`);
  const dialog = page.getByRole('dialog');
  await button(page, 'More actions').click();
  await page.getByRole('menuitem', { name: 'Delete' }).click();
  await see(dialog);

  await remove();
  await see(page.getByText('Not found'));
  await create();
  onTestFinished(remove);

  await see(button(page, 'More actions'));
  expect(await dialog.count()).toBe(0);
});

test('a Delete dialog does not delete the webhook that has replaced its own', async () => {
  const name = uniqueName('hook');
  await api('admin', 'PUT', `/webhooks/${name}`, { url: 'http://127.0.0.1:9/first' });
  onTestFinished(() => api('admin', 'DELETE', `/webhooks/${name}`));
  const page = await openAs('admin', '/approvals/webhooks');
  const dialog = page.getByRole('dialog');
  await button(row(page, name), 'Delete').click();
  await api('admin', 'DELETE', `/webhooks/${name}`);
  await api('admin', 'PUT', `/webhooks/${name}`, { url: 'http://127.0.0.1:9/second' });

  await button(dialog, 'Delete').click();

  await see(dialog.getByRole('paragraph').filter({ hasText: 'Close this dialog' }));
  expect(await button(dialog, 'Delete').isDisabled()).toBe(true);
});

test("deleting, disabling or removing a rule's last approver is warned of", async () => {
  const [name, group, rule] = [uniqueName('last'), uniqueName('dbas'), uniqueName('needs')];
  await addUser(name, [group]);
  await api('admin', 'PUT', `/approval-rules/${rule}`, {
    projects: ['sandbox'],
    actions: ['project.delete'],
    approvals: 1,
    group,
  });
  onTestFinished(() => api('admin', 'DELETE', `/approval-rules/${rule}`));
  const page = await openAs('admin', '/users');
  const dialog = page.getByRole('dialog');
  const warning = dialog.getByText(`no member who can approve the tickets of rule ${rule}`);

  await button(row(page, name), 'Edit').click();
  await dialog.getByLabel('Disabled').check();
  await see(warning);
  await dialog.getByLabel('Disabled').uncheck();
  await warning.waitFor({ state: 'detached' });
  await button(dialog, 'Cancel').click();

  await button(row(page, name), 'Delete').click();
  await see(warning);
  await button(dialog, 'Cancel').click();

  await page.goto('/users/groups');
  await button(row(page, group), 'Edit').click();
  await field(dialog, 'Members').fill('');
  await see(warning);
  await field(dialog, 'Members').fill('Olivia');
  await warning.waitFor({ state: 'detached' });
});

test("a webhook's conflict names what was replaced, and no notification covers its dialog", async () => {
  const name = uniqueName('hook');
  await api('admin', 'PUT', `/webhooks/${name}`, { url: 'https://chat.invalid/first' });
  onTestFinished(() => api('admin', 'DELETE', `/webhooks/${name}`));
  const json = { succeeded: false, message: 'It has failed. '.repeat(60), time: new Date().toISOString() };
  const page = await openAs('admin', '/approvals/webhooks', {
    viewport: { width: 600, height: 700 },
    before: (page) => page.route('**/api/v1/webhooks/*/test', (route) => route.fulfill({ json })),
  });
  const dialog = page.getByRole('dialog');
  await button(row(page, name), 'Send test').click();
  await see(page.getByText('It has failed.'));
  await button(row(page, name), 'Edit').press('Enter');
  await api('admin', 'PUT', `/webhooks/${name}`, { url: 'https://chat.invalid/second' });

  await button(dialog, 'Cancel').click({ trial: true });
  await button(dialog, 'Save').click();

  await see(row(dialog, 'url').getByText('(replaced)'));
});
