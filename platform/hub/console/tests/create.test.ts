import { expect, test } from 'vitest';
import type { Page } from 'playwright-core';
import type { BackupStoreList, UnitSetDetail } from '../src/api';
import { api, button, checkPage, field, openAs, reviewAndApply, see, uniqueName } from './browser';

test('the wizard creates a project, a backup store and a database with a proxy', async () => {
  const [project, name, store] = [uniqueName('team'), uniqueName('ledger'), uniqueName('vault')];
  const page = await openAs('admin', '/databases/new');
  const yaml = page.getByRole('group', { name: 'YAML' });
  await checkPage(page, 'create-empty');
  await page.getByRole('radio', { name: 'PostgreSQL' }).check();
  await button(page, 'Create project').click();
  await field(page.getByRole('dialog'), 'Name').fill(project);
  await reviewAndApply(page, 'Create');
  expect(await field(page, 'Project').inputValue()).toBe(project);
  // The recorded cluster has no runtime that would create the namespace.
  await field(page, 'Project').selectOption('sandbox');
  await field(page, 'Name').fill(name);
  await see(yaml.getByText(`name: ${name}`));
  await checkPage(page, 'create-basics');

  await button(page, 'Next').click();
  await field(page, 'Units').fill('3');
  expect(await page.getByRole('radio', { name: /^Synchronous replication/ }).isChecked()).toBe(true);
  await field(page, 'Storage size').fill('20 GB');
  await see(yaml.getByText('rpl_sync'));
  await checkPage(page, 'create-size');

  await button(page, 'Next').click();
  await button(page, 'Add label').click();
  await field(page, 'Label 1').fill('disk');
  await field(page, 'Value 1').fill('ssd');
  await checkPage(page, 'create-placement');

  await button(page, 'Next').click();
  await button(page, 'Create backup store').click();
  await field(page.getByRole('dialog'), 'Name').fill(store);
  await field(page, 'Bucket').fill('backups');
  await field(page, 'Backup encryption').selectOption('None');
  await checkPage(page, 'create-store');
  await reviewAndApply(page, 'Create');
  await field(page, 'Retention').fill('30d');
  await checkPage(page, 'create-backup');

  await button(page, 'Next').click();
  await field(page, 'Initial database').fill('books');
  await field(page, 'Proxy').selectOption('PgBouncer');
  await checkPage(page, 'create-options');

  await button(page, 'Next').click();
  await see(yaml.getByText('books'));
  await checkPage(page, 'create-review');
  const request = page.waitForRequest((sent) => sent.method() === 'POST' && !sent.url().includes('dryRun'));
  await button(page, 'Create database').click();
  expect((await request).headers()['idempotency-key']).toMatch(/^[0-9a-f]{32}$/);
  await page.waitForURL(`/databases/local/sandbox/${name}`);

  const path = '/clusters/local/projects/sandbox';
  const { row, spec } = await api<UnitSetDetail>('admin', 'GET', `${path}/unitsets/${name}`);
  expect(row).toMatchObject({ engine: 'postgresql', mode: 'rpl_sync', units: 3 });
  expect(spec).toMatchObject({ backup: { store, keepFor: '30d' }, proxy: { type: 'pgbouncer' } });
  await page.goto('about:blank');
  await api('admin', 'DELETE', `${path}/unitsets/${name}?confirm=${name}`);
  await api('admin', 'DELETE', `${path}/backup-stores/${store}`);
  await api('admin', 'DELETE', `/clusters/local/projects/${project}`);
});

test('invalid input is marked at its field and its step, and blocks the wizard until it is gone', async () => {
  const page = await openAs('olivia', '/databases/new');
  await page.getByRole('radio', { name: 'MySQL', exact: true }).check();
  expect(await field(page, 'Project').inputValue()).toBe('shop');
  await field(page, 'Name').fill('carts');
  await button(page, 'Next').click();
  await field(page, 'Memory').fill('plenty');
  await expect.poll(() => field(page, 'Memory').getAttribute('aria-invalid')).toBe('true');
  await checkPage(page, 'create-invalid');
  await button(page, 'Skip to review').click();
  await see(page.getByRole('button', { name: /Size and mode.*Check your input/ }));
  expect(await button(page, 'Create database').getAttribute('aria-disabled')).toBe('true');

  // An engine from an installed plugin is offered like any other, and brings its own defaults.
  await button(page, 'Engine and name').click();
  await page.getByRole('radio', { name: 'etcd' }).check();
  await field(page, 'Version').fill('3.6.5');
  await see(page.getByRole('group', { name: 'YAML' }).getByText('type: etcd'));
});

test("a deleted database's users pass to a new one only by choice", async () => {
  const name = uniqueName('reused');
  const sets = '/clusters/local/projects/shop/unitsets';
  await api('admin', 'POST', sets, { name, engine: 'postgresql', database: 'shop' });
  await api('admin', 'DELETE', `${sets}/${name}?confirm=${name}&deleteVolumes=true`);
  const page = await openAs('olivia', '/databases/new');
  const reuse = page.getByLabel('Reuse the databases and users');
  await page.getByRole('radio', { name: 'PostgreSQL' }).check();
  await field(page, 'Name').fill(name);

  await see(page.getByText('Their existing passwords would give access'));
  await reuse.check();
  await see(page.getByText('Those users can sign in with their existing passwords'));
  await checkPage(page, 'create-reuse');

  await field(page, 'Name').fill(`${name}-2`);
  await reuse.waitFor({ state: 'detached' });
});

test('a step with invalid input can be opened again after Back, and Standalone has a plan', async () => {
  const page = await openAs('olivia', '/databases/new');
  await page.getByRole('radio', { name: 'PostgreSQL' }).check();
  await field(page, 'Name').fill('alone');
  await button(page, 'Next').click();
  await field(page, 'Units').fill('x');
  await button(page, 'Back').click();
  await see(page.getByText('Complete the step “Size and mode” first.'));
  await button(page, 'Next').click();
  await field(page, 'Units').fill('1');
  await page.getByRole('radio', { name: /^Standalone/ }).check();
  await see(page.getByRole('group', { name: 'YAML' }).getByText('value: standalone'));
});

test("an engine that can't encrypt its backups is offered no encrypted store", async () => {
  const before = async (page: Page) => {
    await page.route('**/projects/shop/backup-stores', async (route) => {
      const { items } = (await (await route.fetch()).json()) as BackupStoreList;
      await route.fulfill({ json: { items: items.map((store) => ({ ...store, encrypted: true })) } });
    });
    // All recorded engines can encrypt.
    await page.route('**/api/**/engines', async (route) => {
      const engines = await (await route.fetch()).text();
      await route.fulfill({ contentType: 'application/json', body: engines.replaceAll('"encryption":', '"other":') });
    });
  };
  const page = await openAs('olivia', '/databases/new', { before });
  await page.getByRole('radio', { name: 'PostgreSQL' }).check();
  await field(page, 'Name').fill('search');
  await button(page, 'Backups').click();

  await see(page.getByText("This database can't use any of the project's backup stores"));
  const yaml = page.getByRole('group', { name: 'YAML' });
  await see(yaml.getByText('name: search'));
  expect(await yaml.innerText()).not.toContain('store:');
  await button(page, 'Create backup store').click();
  expect(await field(page, 'Backup encryption').locator('option').allInnerTexts()).toEqual(['None']);
});

test("a deleted database's declarations can be deleted in the wizard", async () => {
  const name = uniqueName('left');
  const sets = '/clusters/local/projects/shop/unitsets';
  await api('admin', 'POST', sets, { name, engine: 'postgresql', database: 'shop' });
  await api('admin', 'DELETE', `${sets}/${name}?confirm=${name}&deleteVolumes=true`);
  const page = await openAs('olivia', '/databases/new');
  await page.getByRole('radio', { name: 'PostgreSQL' }).check();
  await field(page, 'Name').fill(name);

  await button(page, 'Delete the declared databases and users').click();
  await button(page.getByRole('dialog'), 'Delete').click();

  await see(page.getByRole('group', { name: 'YAML' }).getByText('type: postgresql'));
  expect(await page.getByLabel('Reuse the databases and users').count()).toBe(0);
});
