import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { button, field, openAs, password, row, see } from '../tests/browser';
import { given, link, navigate, project, STEP_TIMEOUT } from './journey';

/** A move takes a backup, seeds a standby, and switches over. */
const RUN_TIMEOUT = 3 * STEP_TIMEOUT;

async function signInAs(name: string): Promise<Page> {
  const page = await openAs(null, '/login');
  page.setDefaultTimeout(STEP_TIMEOUT);
  await field(page, 'Username').fill(name);
  await field(page, 'Password').fill(password);
  await button(page, 'Sign in').click();
  await see(page.getByRole('heading', { name: 'Overview' }));
  return page;
}

async function filterDatabases(page: Page, cluster: string) {
  await navigate(page, 'Databases');
  await field(page, 'Cluster').selectOption(cluster);
  await field(page, 'Project').selectOption(project);
  return row(page, project).filter({ has: page.getByRole('cell', { name: cluster, exact: true }) });
}

/** Waits for the expected element, and fails at once with the message of an error that the page shows instead. */
async function seeUnlessError(page: Page, selector: string, timeout: number) {
  const error = page.locator('[role=alert].pf-m-danger, [role=status] > .pf-m-danger');
  await page.locator(selector).or(error).first().waitFor({ timeout });
  expect(await error.allInnerTexts()).toEqual([]);
}

test(
  'one user requests a move to another cluster, and a second one approves it',
  { timeout: 2 * RUN_TIMEOUT },
  async () => {
    const requester = await signInAs(given('REQUESTER'));
    await link(await filterDatabases(requester, 'local'), 'orders').click();
    await button(requester, 'More actions').click();
    await requester.getByRole('menuitem', { name: 'Move to another cluster' }).click();
    await field(requester, 'Target cluster').selectOption('second');
    await field(requester, 'Reason').fill('The cluster local is being retired.');
    await seeUnlessError(requester, '.upm-planned-steps', STEP_TIMEOUT);
    const confirmation = requester.getByLabel('Type orders to confirm');
    if (await confirmation.isVisible()) await confirmation.fill('orders');
    await button(requester, 'Request approval').click();
    await requester.waitForURL(/\/tickets\/\d+$/);
    const number = requester.url().split('/').at(-1)!;
    await see(requester.getByRole('button', { name: 'Approve', exact: true, disabled: true }));

    const approver = await signInAs(given('APPROVER'));
    const dialog = approver.getByRole('dialog');
    await approver.getByRole('link', { name: new RegExp(`^#${number} `) }).click();
    await see(approver.getByText('The cluster local is being retired.'));
    await button(approver, 'Approve').click();
    await button(dialog, 'Approve').click();
    await dialog.waitFor({ state: 'detached' });

    // The requester's page is never reloaded, so this also tests the live updates.
    await see(requester.getByText(`Approved by ${given('APPROVER')}.`));
    await seeUnlessError(requester, 'main [role=status] > .pf-m-success', RUN_TIMEOUT);
    const steps = requester.getByRole('list', { name: 'Steps' });
    expect(await steps.locator('> li:not([data-state=done], [data-state=skipped])').allInnerTexts()).toEqual([]);
    const screenshots = process.env.UPM_JOURNEY_SCREENSHOTS;
    if (screenshots) await requester.screenshot({ path: join(screenshots, 'ticket.png'), fullPage: true });

    const target = requester
      .getByRole('list', { name: 'Changes' })
      .getByRole('listitem')
      .filter({ hasText: /^second / });
    await link(target, 'orders').first().click();
    await requester.waitForURL(`/databases/second/${project}/orders`);
    await see(requester.getByText('Clients can write'));
    await see(requester.getByRole('group', { name: `local/${project}/orders` }).getByText('Standby', { exact: true }));
    if (screenshots) await requester.screenshot({ path: join(screenshots, 'moved.png'), fullPage: true });
    await see(link(await filterDatabases(requester, 'second'), 'orders'));

    await navigate(approver, 'Audit log');
    await button(approver, 'Verify integrity').click();
    await see(approver.getByText('The audit log is intact'));
  },
);
