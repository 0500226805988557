import { expect, test } from 'vitest';
import type { UpgradeCheck } from '../src/api';
import { button, checkPage, field, openAs, see } from './browser';

const OPERATIONS = '/databases/local/shop/orders/operations';

/** The recorded cluster has no runtime, so the test gives the check's answers. It also keeps the upgrade from being made. */
async function reviewUpgrade(locale: string, labels: { upgrade: string; version: string; review: string }) {
  const check: UpgradeCheck = {
    version: '18.6',
    state: 'checking',
    message: 'the data of orders-1 are being checked',
    irreversible: false,
    needsConsent: false,
  };
  const page = await openAs('olivia', OPERATIONS, {
    locale,
    before: async (opened) => {
      await opened.route('**/upgrade-check', (route) =>
        route.request().method() === 'GET' ? route.fulfill({ json: { check } }) : route.continue(),
      );
      await opened.route(/\/orders\/operations(\?|$)/, (route) => {
        const url = new URL(route.request().url());
        if (route.request().method() === 'POST') url.searchParams.set('dryRun', 'true');
        return route.continue({ url: url.href });
      });
    },
  });
  const dialog = page.getByRole('dialog');
  await button(page, labels.upgrade).first().click();
  await field(dialog, labels.version).fill('18.6');
  await button(dialog, labels.review).click();
  return { page, dialog, answer: (result: Partial<UpgradeCheck>) => Object.assign(check, result) };
}

test('the review of an upgrade shows its check, and takes the consent to go without a backup', async () => {
  const { page, dialog, answer } = await reviewUpgrade('en-US', {
    upgrade: 'Upgrade',
    version: 'Version',
    review: 'Review',
  });
  const blocked = dialog.getByRole('button', { name: 'Upgrade', exact: true, disabled: true });
  await see(dialog.getByText('the data of orders-1 are being checked'));
  await see(blocked);
  await checkPage(page, 'database-upgrade-checking');

  answer({ state: 'failed', message: 'the extension postgis is missing in the new image' });
  await see(dialog.getByText('has failed, and nothing was changed'));
  await see(blocked);
  await checkPage(page, 'database-upgrade-failed');

  answer({ state: 'passed', message: '', irreversible: true, needsConsent: true });
  await button(dialog, 'Back').click();
  await button(dialog, 'Review').click();
  await see(dialog.getByText('This upgrade is irreversible'));
  await see(blocked);
  await dialog.getByLabel('Upgrade without a backup, and with no way back').check();
  await checkPage(page, 'database-upgrade-consent');
  const request = page.waitForRequest((sent) => sent.method() === 'POST');
  await button(dialog, 'Upgrade').click();
  expect((await request).postDataJSON()).toEqual({
    operation: 'upgrade',
    parameters: { version: '18.6', withoutBackup: true },
  });
});

test('the review of an upgrade announces its backup in Chinese', async () => {
  const { page, dialog, answer } = await reviewUpgrade('zh-CN', {
    upgrade: '升级版本',
    version: '版本',
    review: '预览变更',
  });
  answer({ state: 'passed', message: '', irreversible: true });
  await see(dialog.getByText('UPM 会先备份'));
  await see(dialog.getByRole('button', { name: '升级版本', exact: true, disabled: false }));
  await checkPage(page, 'database-upgrade-zh');
});

test('an online upgrade shows both sets, and its cutover can be taken back', async () => {
  const page = await openAs('olivia', '/databases/local/shop/reports');
  const dialog = page.getByRole('dialog');
  await page.getByRole('link', { name: 'Show the upgrade' }).click();
  const side = (name: string) => page.getByRole('group', { name, exact: true });
  await see(side('reports').getByText('Takes the writes'));
  await see(side('reports').getByText('17.10'));
  await see(side('reports-next').getByText('18.6'));
  await see(page.getByText('Lag 40 ms'));
  await see(page.getByText('Open: the previous version gets all writes.'));
  await see(page.getByText('1 min 35 sec'));
  await see(page.getByText('Table public.visits has no primary key.'));
  await see(button(page, 'Cancel the upgrade'));
  await checkPage(page, 'database-upgrade-online');

  for (const step of ['Cut over', 'Roll back']) {
    await button(page, step).click();
    // No runtime moves the writes here, so the way back has no pause.
    await see(dialog.getByText(step === 'Cut over' ? 'Writes pause for some seconds' : 'Return the writes of reports'));
    await checkPage(page, `database-upgrade-${step.replace(' ', '-').toLowerCase()}`);
    await button(dialog, step).click();
    await dialog.waitFor({ state: 'detached' });
  }
  await see(button(page, 'Cut over'));

  await page.goto(OPERATIONS);
  await button(page, 'Upgrade').first().click();
  await field(dialog, 'Version').fill('18.6');
  await see(dialog.getByText('18.6 is of a later release series'));
  await checkPage(page, 'database-upgrade-later-series');
  await button(dialog, 'Rehearse').click();
  await page.waitForURL(/orders\/upgrade$/);
  await button(dialog, 'Review').click();
  await see(dialog.getByText('Rehearse the upgrade of orders from 17.10 to 18.6.'));
});
