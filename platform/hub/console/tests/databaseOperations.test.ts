import { expect, test } from 'vitest';
import type { OperationList } from '../src/api';
import { asValues, propertiesOf, type Schema } from '../src/forms/schema';
import { api, button, checkPage, field, openAs, reviewAndApply, row, see } from './browser';

const ORDERS = '/databases/local/shop/orders';

test('a switchover proposes the best replica, and shows what it will do', async () => {
  const page = await openAs('oscar', `${ORDERS}/operations`);
  const dialog = page.getByRole('dialog');
  await see(page.getByRole('button', { name: 'Unfence', disabled: true, description: /No unit is fenced/ }));
  await see(page.getByRole('button', { name: 'Scale', disabled: true, description: /role owner/ }));
  await checkPage(page, 'database-operations');
  await button(page, 'Switch over').first().click();
  const successor = await field(dialog, 'New primary').inputValue();
  await button(dialog, 'Review').click();
  await see(dialog.getByText(`upm switchover orders --to ${successor}`));
  await checkPage(page, 'database-switchover');
});

test("a plugin's action is started, watched and cancelled", async () => {
  const page = await openAs('oscar', `${ORDERS}/operations`);
  const dialog = page.getByRole('dialog');
  await button(page, 'Set variable').click();
  await field(dialog, 'Unit').selectOption('orders-1');
  for (const [index, name] of ['dropped', 'work_mem'].entries()) {
    await button(dialog, 'Add to Variables').click();
    await page.keyboard.type(name);
    await field(dialog, `Value ${index + 1}`).fill(' 64MB ');
  }
  await button(dialog, 'Remove entry 1 of Variables').click();
  await checkPage(page, 'database-action');
  const request = page.waitForRequest((sent) => sent.method() === 'POST');
  await reviewAndApply(page, 'Run');
  expect((await request).postDataJSON()).toEqual({
    operation: 'action:set-variable',
    parameters: { unit: 'orders-1', parameters: { variables: { work_mem: '64MB' } } },
  });

  await page.waitForURL(/run=/);
  const name = new URL(page.url()).searchParams.get('run')!;
  const run = page.locator('section').filter({ hasText: name });
  await button(run, 'Cancel action').click();
  await button(dialog, 'Cancel action').click();
  await see(run.getByRole('button', { name: 'Cancel action', disabled: true }));

  await button(row(page, 'Failed'), 'Rebuild indexes').click();
  await see(page.getByRole('group', { name: 'Log' }).getByText('<img src=x onerror=alert(1)>'));
});

/** Counts the labels that a form must have, without those of rows that are yet to be added. */
const countFields = (schema: Schema): number =>
  propertiesOf(schema).reduce((sum, property) => sum + 1 + countFields(property.schema), 0);

test.each([
  ['PostgreSQL', 'shop', 'orders'],
  ['MySQL', 'analytics', 'warehouse'],
  ['Kafka', 'analytics', 'events'],
  ['etcd', 'analytics', 'registry'],
])('every operation of %s has a form with all its fields', async (_, project, name) => {
  const list = await api<OperationList>(
    'admin',
    'GET',
    `/clusters/local/projects/${project}/unitsets/${name}/operations`,
  );
  // The steps of an upgrade have a tab of their own.
  const offers = list.offers.filter((offer) => offer.group !== 'upgrade');
  const page = await openAs('admin', `/databases/local/${project}/${name}/operations`);
  const tiles = page.locator('.upm-db-offers button');
  const dialog = page.getByRole('dialog');
  await see(tiles);
  expect(await tiles.count()).toBe(offers.length);
  for (const [index, offer] of offers.entries()) {
    const fields = countFields(offer.schema);
    const isAction = offer.group === 'engine';
    // The built-in operations are the same for all engines.
    if (!offer.available || fields === 0 || (!isAction && name !== 'orders')) continue;
    await tiles.nth(index).dispatchEvent('click');
    await see(dialog.locator('label'));
    const labels = await dialog.locator('label, legend').allTextContents();
    expect.soft(labels, offer.id).toHaveLength(fields);
    // A label is never a raw name such as targetDatabase, and a plugin's field always has its description.
    expect
      .soft(
        labels.filter((label) => !/^[A-Z]/.test(label.trim()) || /[a-z][A-Z]|[_.]/.test(label)),
        offer.id,
      )
      .toEqual([]);
    const text = await dialog.textContent();
    for (const { schema } of propertiesOf(asValues(asValues(offer.schema.properties).parameters))) {
      expect.soft(text, offer.id).toContain(schema.description ?? 'a description');
    }
    await page.keyboard.press('Escape');
    await dialog.waitFor({ state: 'detached' });
  }
});

test('a form refuses values outside of its schema, and shows what the server refuses at the field', async () => {
  const page = await openAs('olivia', `${ORDERS}/operations`);
  const dialog = page.getByRole('dialog');
  await button(page, 'Scale').click();
  await field(dialog, 'Number of units').fill('0');
  await see(dialog.getByText('0 is too small. The minimum is 1.'));
  await see(dialog.getByRole('button', { name: 'Review', disabled: true }));
  await button(dialog, 'Cancel').click();

  await button(page, 'Resize').click();
  await field(dialog, 'Memory').fill('plenty');
  await page.keyboard.press('Enter');
  await expect.poll(() => field(dialog, 'Memory').getAttribute('aria-invalid')).toBe('true');
  await field(dialog, 'Memory').fill('2 GB');
  await button(dialog, 'Review').click();
  await see(dialog.getByRole('table', { name: 'Pods' }));
});
