import { expect, onTestFinished, test } from 'vitest';
import type { Clone } from '../src/api';
import { api, button, checkPage, field, openAs, reviewAndApply, see, uniqueName } from './browser';

const TAB = '/databases/local/shop/orders/clones';
const CLONES = '/clusters/local/projects/shop/clones';
const SCRIPT = "UPDATE customers SET name = '张三';";

test('an owner creates a masked clone from a file, extends it and deletes it', async () => {
  const name = uniqueName('dev');
  onTestFinished(() => api<void>('olivia', 'DELETE', `${CLONES}/${name}?confirm=${name}`).catch(() => undefined));
  const page = await openAs('olivia', TAB, { timezoneId: 'Europe/Berlin' });
  const dialog = page.getByRole('dialog');
  const clone = (named: string) => page.getByRole('article', { name: `Clone ${named}` });
  await see(clone('orders-masked').getByText('Snapshot'));
  await see(clone('orders-qa').getByText('The volume is full.'));
  await see(clone('orders-qa').getByText('Not masked'));
  await checkPage(page, 'database-clones');

  await button(page, 'Create clone').click();
  await field(dialog, 'Name of the clone').fill(name);
  await dialog.getByLabel('Mask the data').check();
  await see(dialog.getByRole('button', { name: 'Review', disabled: true }));
  await dialog
    .locator('input[type=file]')
    .setInputFiles({ name: 'mask.sql', mimeType: 'text/plain', buffer: Buffer.from(SCRIPT) });
  await field(dialog, 'Projects that may copy it').fill('sandbox');
  await field(dialog, 'Automatic refresh').selectOption('daily');
  await checkPage(page, 'database-clone-create');
  await button(dialog, 'Review').click();
  await see(dialog.getByText('These namespaces may copy all that the script leaves: sandbox.'));
  await checkPage(page, 'database-clone-review');
  const request = page.waitForRequest((sent) => sent.method() === 'POST');
  await button(dialog, 'Create clone').click();
  expect((await request).postDataJSON()).toMatchObject({ mask: SCRIPT, timeZone: 'Europe/Berlin' });
  await see(clone(name).getByText('Creating'));
  await see(clone(name).getByRole('button', { name: 'Refresh', disabled: true }));

  await button(clone(name), 'Stop sharing').click();
  await reviewAndApply(page, 'Stop sharing');
  await button(clone(name), 'Stop sharing').waitFor({ state: 'detached' });

  await button(clone(name), 'Extend').click();
  await field(dialog, 'Delete it in').fill('30d');
  await api('admin', 'PATCH', `${CLONES}/${name}`, { expiresIn: '10d' });
  await button(dialog, 'Review').click();
  await see(dialog.getByText(`Clone ${name} has been changed since you read it`));
  await checkPage(page, 'database-clone-conflict');
  await button(dialog, 'Review').click();
  await button(dialog, 'Save').click();
  await dialog.waitFor({ state: 'detached' });
  const { expires } = await api<Clone>('vera', 'GET', `${CLONES}/${name}`);
  expect(Date.parse(expires!) - Date.now()).toBeGreaterThan(29 * 86_400_000);

  // It has no UnitSet yet, but its project lists it, and it has a page.
  await page.goto('/projects/local/shop');
  await see(clone(name).getByText('Creating'));
  await page.goto(`/databases/local/shop/${name}`);
  await button(clone(name), 'Delete').click();
  await dialog.getByRole('textbox').fill(name);
  await api('admin', 'PATCH', `${CLONES}/${name}`, { expiresIn: '40d' });
  await button(dialog, 'Delete').click();
  await see(dialog.getByRole('button', { name: /Review|Retry|Try again/, disabled: true }));
  await page.reload();
  await button(clone(name), 'Delete').click();
  await dialog.getByRole('textbox').fill(name);
  await checkPage(page, 'database-clone-delete');
  await button(dialog, 'Delete').click();
  await page.waitForURL(/\/databases$/);
});

test('a refresh is reviewed in Chinese, and a viewer only reads', async () => {
  const page = await openAs('olivia', TAB, { locale: 'zh-CN' });
  const dialog = page.getByRole('dialog');
  await see(page.getByText('已脱敏'));
  await checkPage(page, 'database-clones-zh');
  await button(page.getByRole('article', { name: '克隆 orders-masked' }), '刷新').click();
  await dialog.getByLabel('使用新的脱敏脚本').check();
  await field(dialog, '脱敏脚本').fill(SCRIPT);
  await checkPage(page, 'database-clone-refresh-zh');
  await button(dialog, '预览变更').click();
  await see(dialog.getByText('All changes that were made in orders-masked are discarded'));
  await checkPage(page, 'database-clone-refresh-review-zh');

  const viewer = await openAs('vera', TAB);
  await see(viewer.getByRole('button', { name: 'Create clone', disabled: true }));
  await see(viewer.getByRole('button', { name: 'Refresh', disabled: true }));
});

test('"Back up now" can take a snapshot', async () => {
  const page = await openAs('oscar', '/databases/local/shop/orders/backups');
  const dialog = page.getByRole('dialog');
  await button(page, 'Back up now').click();
  await dialog.getByLabel('Volume snapshot').check();
  await checkPage(page, 'database-snapshot');
  await button(dialog, 'Review').click();
  await see(dialog.getByText('upm backup orders --snapshot -n shop'));
});
