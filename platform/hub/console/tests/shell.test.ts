import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { api, button, checkPage, field, openAs, row, see, uniqueName } from './browser';

const navigation = (page: Page) => page.getByRole('navigation', { name: 'Main navigation' }).getByRole('link');
const hasFocus = (locator: Locator) => locator.evaluate((element) => element === document.activeElement);

async function tabTo(page: Page, target: Locator) {
  await see(target);
  for (let presses = 0; presses < 30 && !(await hasFocus(target)); presses++) await page.keyboard.press('Tab');
  expect(await hasFocus(target)).toBe(true);
}

test('a viewer gets no administration pages, and is told why', async () => {
  const page = await openAs('vera', '/audit');
  await see(page.getByText('This needs the role Admin in the whole cluster.'));
  expect((await navigation(page).allInnerTexts()).map((text) => text.trim())).toEqual([
    'Overview',
    'Databases',
    'Backup coverage',
    'Projects',
    'Tickets',
  ]);
  await checkPage(page, 'forbidden');

  await navigation(page).filter({ hasText: 'Databases' }).click();
  await button(page, 'Create database').focus();
  await see(page.getByRole('tooltip').getByText('This needs the role Owner in the project.'));
  expect(await page.title()).toBe('Databases · UPM');

  await page.goto('/no/such/page');
  await see(page.getByRole('heading', { name: 'Page not found' }));
  await checkPage(page, 'not-found');
});

test('the keyboard alone creates a project, and the focus returns to the button', async () => {
  const name = uniqueName('keys');
  const page = await openAs('admin', '/');
  await see(page.getByRole('heading', { name: 'Overview' }));
  await page.keyboard.press('Tab');
  expect(await hasFocus(page.getByRole('link', { name: 'Skip to content' }))).toBe(true);
  await tabTo(page, navigation(page).filter({ hasText: 'Projects' }));
  await page.keyboard.press('Enter');
  await tabTo(page, button(page, 'Create project'));
  await page.keyboard.press('Enter');
  const dialog = page.getByRole('dialog');
  await expect.poll(() => hasFocus(field(dialog, 'Name'))).toBe(true);
  await page.keyboard.type(name);
  await page.keyboard.press('Enter');
  await tabTo(page, button(dialog, 'Create'));
  await page.keyboard.press('Enter');
  await see(row(page, name));
  await expect.poll(() => hasFocus(button(page, 'Create project'))).toBe(true);

  await page.keyboard.press('Enter');
  await see(dialog);
  await page.keyboard.press('Escape');
  await dialog.waitFor({ state: 'detached' });
  await api('admin', 'DELETE', `/clusters/local/projects/${name}?confirm=${name}`);
});

test('language and theme follow the browser, until the user chooses', async () => {
  const page = await openAs('admin', '/', { locale: 'zh-CN', colorScheme: 'dark' });
  const root = page.locator('html');
  await see(page.getByRole('heading', { name: '待处理的问题' }));
  expect(await root.getAttribute('lang')).toBe('zh-CN');
  expect(await root.getAttribute('class')).toContain('pf-v6-theme-dark');
  await checkPage(page, 'overview-dark-zh');
  await page.getByRole('link', { name: '数据库', exact: true }).click();
  await see(page.getByRole('table'));
  await checkPage(page, 'databases-dark-zh');
  await page.getByRole('link', { name: '创建数据库' }).click();
  await page.getByRole('radio', { name: 'PostgreSQL' }).check();
  await checkPage(page, 'create-dark-zh');

  await button(page, '切换到浅色主题').click();
  await button(page, 'English').click();
  await see(page.getByRole('heading', { name: 'Create database' }));
  await page.reload();
  await see(page.getByRole('heading', { name: 'Create database' }));
  expect(await root.getAttribute('class')).toBeFalsy();
});

test('at 200 % zoom the navigation folds away, and no page scrolls sideways', async () => {
  const page = await openAs('admin', '/', { viewport: { width: 640, height: 400 }, deviceScaleFactor: 2 });
  await checkPage(page, 'zoom-overview');
  for (const name of ['Audit log', 'Databases']) {
    await button(page, 'Main navigation').click();
    await navigation(page).filter({ hasText: name }).click();
    await see(page.getByRole('table', { name }));
    expect(await navigation(page).count()).toBe(0);
    await checkPage(page, `zoom-${name.toLowerCase().replace(' ', '-')}`);
  }
  await page.getByRole('link', { name: 'Create database' }).click();
  await see(page.getByRole('radio'));
  await checkPage(page, 'zoom-create');
});

test('a lost stream is announced, the last data stays, and both recover', async () => {
  const page = await openAs('vera', '/databases', { expectedErrors: /ERR_FAILED/ });
  await see(page.getByRole('table'));
  const setHidden = (hidden: boolean) =>
    page.evaluate((value) => {
      Object.defineProperty(document, 'hidden', { value, configurable: true });
      document.dispatchEvent(new Event('visibilitychange'));
    }, hidden);
  await page.route('**/api/v1/**', (route) => route.abort());
  await setHidden(true);
  await setHidden(false);
  await see(page.getByText('Live updates are interrupted'));
  await see(page.getByRole('table'));
  await checkPage(page, 'stream-lost');
  await page.unrouteAll();
  await page.getByText('Live updates are interrupted').waitFor({ state: 'detached' });

  const closed = page.waitForEvent('requestfailed', (request) => request.url().endsWith('/stream'));
  await setHidden(true);
  await closed;
});

test('a page that gets no answer says so', async () => {
  const page = await openAs('vera', '/databases', {
    before: (opened) => opened.route('**/api/v1/unitsets*', () => undefined),
  });
  // The message comes eight seconds after the list has begun to load, which a busy machine delays.
  await see(page.getByText('Create database'));
  await see(page.getByText('slow to answer'));
});
