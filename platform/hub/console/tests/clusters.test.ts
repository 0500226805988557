import { renameSync, rmSync, writeFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import type { ClusterList } from '../src/api';
import { api, button, checkPage, field, openAs, row, see, uniqueName } from './browser';

/** BrowserTestLink runs a real link to the recorded cluster while this file has a join token. */
const tokenFile = process.env.UPM_HUB_TEST_JOIN_FILE!;

function startLink(token: string) {
  writeFileSync(`${tokenFile}.new`, token, { mode: 0o600 });
  renameSync(`${tokenFile}.new`, tokenFile);
}

const stopLink = () => rmSync(tokenFile, { force: true });

test('a cluster joins, is used, becomes unreachable and is removed', async () => {
  const name = uniqueName('edge');
  onTestFinished(async () => {
    stopLink();
    const { items } = await api<ClusterList>('admin', 'GET', '/clusters');
    if (items.some((cluster) => cluster.name === name))
      await api('admin', 'DELETE', `/clusters/${name}?confirm=${name}`);
  });
  const page = await openAs('admin', '/clusters', { expectedErrors: /status of 503/ });
  const dialog = page.getByRole('dialog');
  const navigate = (title: string) =>
    page.getByRole('navigation', { name: 'Main navigation' }).getByText(title).click();

  await button(page, 'Add cluster').click();
  await field(dialog, 'Name').fill(name);
  await button(dialog, 'Add label').click();
  await field(dialog, 'Label 1').fill('env');
  await field(dialog, 'Value 1').fill('test');
  await see(dialog.getByText(`upm cluster add ${name} --label env=test`));
  await button(dialog, 'Add and show token').click();
  await see(dialog.getByText(`Waiting for ${name} to connect`));
  await checkPage(page, 'cluster-join');
  startLink(await dialog.locator('code').last().innerText());
  await see(dialog.getByText(`Cluster ${name} is connected`));
  await button(dialog, 'Close').click();

  await button(row(page, name), 'Edit labels').click();
  await field(dialog, 'Label 1').fill('stage');
  await see(dialog.getByText(`upm cluster label ${name} stage=test env-`));
  await api('admin', 'PATCH', `/clusters/${name}`, { labels: { env: 'test', zone: 'east' } });
  await button(dialog, 'Save').click();
  await see(row(dialog, 'labels.zone').getByText('east'));
  await button(dialog, 'Save').click();
  await see(row(page, name).getByText('zone=east'));
  await see(row(page, name).getByText('stage=test'));

  await row(page, name).getByRole('link').click();
  await page.waitForURL(`/databases?cluster=${name}`);
  await row(page, name).getByRole('link', { name: 'orders', exact: true }).click();
  await button(page, 'More actions').click();
  await page.getByRole('menuitem', { name: 'Move to another cluster' }).click();
  await expect.poll(() => field(page, 'Cluster').inputValue()).toBe(name);
  expect(await field(page, 'Database').inputValue()).toBe('orders');
  await field(page, 'Target cluster').selectOption('local');
  await page.waitForURL(/set\.targetCluster=local/);
  // Both clusters show the same objects, so the target already has such a database.
  await see(page.getByRole('alert').getByText('orders'));

  await navigate('Projects');
  await see(row(page, name).getByText('Ready', { exact: true }));
  stopLink();
  await see(page.getByText(`Cluster ${name} is unreachable`));
  await see(page.locator('.upm-muted', { hasText: name }).getByText('Last seen'));
  await button(page, 'Create project').click();
  await field(dialog, 'Cluster').selectOption(name);
  await see(dialog.getByRole('button', { name: 'Review', disabled: true, description: /is unreachable/ }));
  await button(dialog, 'Cancel').click();
  await navigate('Databases');
  await see(page.locator('.upm-muted', { hasText: 'orders' }).getByText('Last known'));
  await checkPage(page, 'databases-stale');
  await navigate('Nodes & storage');
  await field(page, 'Cluster').selectOption(name);
  await see(page.getByText(`Cluster ${name} is unreachable`));
  await field(page, 'Cluster').selectOption('local');
  await see(page.getByRole('table', { name: 'Nodes' }));

  await navigate('Clusters');
  await see(row(page, name).getByText('Unreachable', { exact: true }));
  await checkPage(page, 'clusters');
  await button(row(page, name), 'Remove').click();
  await field(dialog, `Type ${name} to confirm`).fill(name);
  await button(dialog, 'Remove').click();
  await dialog.waitFor({ state: 'detached' });
  await row(page, name).waitFor({ state: 'detached' });
});
