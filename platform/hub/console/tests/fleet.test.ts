import { expect, test } from 'vitest';
import type { ProblemList, UnitSetList } from '../src/api';
import { api, button, checkPage, field, openAs, row, see, uniqueName } from './browser';

test('the overview counts databases, and explains each problem', async () => {
  const { counts } = await api<ProblemList>('admin', 'GET', '/problems');
  const page = await openAs('admin', '/');
  const problem = page.getByRole('listitem').filter({ has: page.getByRole('heading', { name: 'billing' }) });
  for (const text of ['No writes', 'ImagePullBackOff', 'What to do:']) await see(problem.getByText(text));
  expect(await problem.getByRole('link', { name: 'Investigate' }).getAttribute('href')).toBe(
    '/databases/local/shop/billing',
  );
  await checkPage(page, 'overview');
  await page.getByRole('link', { name: `Healthy ${counts.healthy}` }).click();
  await page.waitForURL('/databases?health=healthy');
  await see(page.getByText(`of ${counts.healthy}`));
});

test('a user without a role is told what to ask for', async () => {
  const page = await openAs('nobody', '/');
  await see(page.getByText('Ask an administrator to grant you a role in a project.'));
  await checkPage(page, 'overview-no-role');
});

test('filter, order and page are in the URL', async () => {
  const { items } = await api<UnitSetList>('admin', 'GET', '/unitsets?filter=project:shop&sort=-name');
  const page = await openAs('admin', '/databases');
  const names = () => page.getByRole('table').getByRole('link').allInnerTexts();
  await checkPage(page, 'databases');
  expect(await field(page, 'Cluster').count()).toBe(0);
  await field(page, 'Project').selectOption('shop');
  await button(page, 'Name').click();
  await see(page.locator('th[aria-sort=ascending]', { hasText: 'Name' }));
  await button(page, 'Name').click();
  await page.waitForURL('/databases?project=shop&sort=-name');

  // The recorded cluster has less than one page of databases.
  await page.route('**/api/v1/unitsets?*', (route) => route.continue({ url: `${route.request().url()}&limit=2` }));
  await page.reload();
  await expect.poll(names).toEqual(items.slice(0, 2).map(({ name }) => name));
  await button(page, 'Next page').click();
  await expect.poll(names).toEqual(items.slice(2, 4).map(({ name }) => name));
  expect(page.url()).toContain('cursor=');
  await button(page, 'Previous page').click();
  await expect.poll(names).toEqual(items.slice(0, 2).map(({ name }) => name));

  await page.getByRole('searchbox').fill('no-such-name');
  await see(page.getByText('Nothing matches the filters'));
  await checkPage(page, 'databases-no-match');
  await button(page, 'Clear filters').click();
  await see(page.getByRole('table'));
  expect(await page.getByRole('searchbox').inputValue()).toBe('');
});

test('a database that someone else creates and deletes comes and goes by itself', async () => {
  const name = uniqueName('live');
  const page = await openAs('vera', '/databases');
  await see(page.getByRole('table'));
  await api('olivia', 'POST', '/clusters/local/projects/shop/unitsets', { name, engine: 'redis' });
  await see(row(page, name));
  await api('olivia', 'DELETE', `/clusters/local/projects/shop/unitsets/${name}?confirm=${name}`);
  await row(page, name).waitFor({ state: 'detached' });
});

test('a list that fails says why, and can be tried again', async () => {
  const json = { type: 'urn:upm:problem:cluster-unavailable', status: 503, detail: 'The API server does not answer.' };
  const page = await openAs('vera', '/databases', {
    expectedErrors: /status of 503/,
    before: (page) => page.route('**/api/v1/unitsets?*', (route) => route.fulfill({ status: 503, json })),
  });
  await see(page.getByText(json.detail));
  await checkPage(page, 'databases-failed');
  await page.unrouteAll();
  await button(page, 'Try again').click();
  await see(page.getByRole('table'));
});

test('nodes and storage classes are listed', async () => {
  const nodes = await api<{ items: { name: string }[] }>('admin', 'GET', '/clusters/local/nodes');
  const classes = await api<{ items: { name: string }[] }>('admin', 'GET', '/clusters/local/storage-classes');
  const page = await openAs('admin', '/nodes');
  await see(row(page, nodes.items[0]!.name));
  await see(row(page.getByRole('table', { name: 'Storage classes' }), classes.items[0]!.name));
  await checkPage(page, 'nodes');
  await page.getByRole('searchbox').fill('no-such-label');
  await see(page.getByText('Nothing matches the filters'));
});
