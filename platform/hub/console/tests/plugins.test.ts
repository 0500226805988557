import { expect, test } from 'vitest';
import type { Change } from '../src/api';
import { button, checkPage, field, openAs, reviewAndApply, row, see, uniqueName } from './browser';

test('a plugin is installed with an image, and removed', async () => {
  const id = uniqueName('demo');
  const page = await openAs('admin', '/plugins');
  const dialog = page.getByRole('dialog');
  await button(page, 'Install plugin').click();
  await field(dialog, 'Plugin ID').fill(id);
  await field(dialog, 'Plugin version').fill('1.0.0');
  await field(dialog, 'Source').fill('ftp://example.com/demo.zip');
  await button(dialog, 'Add image').click();
  await field(dialog, 'Engine version or series 1').fill('2.1');
  await field(dialog, 'Image 1').fill('registry.example.com/demo:2.1');
  await button(dialog, 'Review').click();
  await expect.poll(() => field(dialog, 'Source').getAttribute('aria-invalid')).toBe('true');
  await checkPage(page, 'plugins-install-invalid');
  await field(dialog, 'Source').fill('oci://registry.example.com/upm/demo');
  // What is typed during the dry run was not reviewed, so it must not be applied.
  await page.route(
    /dryRun/,
    async (route) => {
      await field(dialog, 'Image 1').fill('registry.example.com/unreviewed');
      await route.continue();
    },
    { times: 1 },
  );
  const applied = page.waitForResponse(
    (response) => response.request().method() === 'POST' && !response.url().includes('dryRun'),
  );
  await reviewAndApply(page, 'Install plugin');
  expect(((await (await applied).json()) as Change).manifest).toContain('registry.example.com/demo:2.1');
  await see(row(page, id).getByText('In progress'));
  await checkPage(page, 'plugins');

  await button(row(page, id), 'Remove').click();
  await button(dialog, 'Remove').click();
  await dialog.waitFor({ state: 'detached' });
  await row(page, id).waitFor({ state: 'detached' });
});

test('an upgrade and a rollback show their impact, and removing a used plugin needs its name', async () => {
  const page = await openAs('admin', '/plugins');
  const dialog = page.getByRole('dialog');
  await button(row(page, 'etcd'), 'Versions').click();
  await see(row(dialog, '0.9.0'));
  await checkPage(page, 'plugins-versions');
  await page.keyboard.press('Escape');

  await button(row(page, 'etcd'), 'Upgrade').click();
  await field(dialog, 'Plugin version').fill('1.1.0');
  await button(dialog, 'Review').click();
  await see(dialog.getByText('UnitSet analytics/registry'));
  await checkPage(page, 'plugins-upgrade');
  await button(dialog, 'Back').click();
  expect(await field(dialog, 'Plugin version').inputValue()).toBe('1.1.0');
  await button(dialog, 'Cancel').click();

  await button(row(page, 'etcd'), 'Roll back').click();
  await field(dialog, 'Plugin version').selectOption('0.9.0');
  await button(dialog, 'Review').click();
  await see(dialog.getByText(/upm plugin rollback etcd/));
  await button(dialog, 'Cancel').click();

  await button(row(page, 'etcd'), 'Remove').click();
  expect(await button(dialog, 'Remove').getAttribute('aria-disabled')).toBe('true');
  await checkPage(page, 'plugins-remove');
  await field(dialog, 'Type etcd to confirm').fill('etcd');
  expect(await button(dialog, 'Remove').getAttribute('aria-disabled')).not.toBe('true');
});
