import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import type { StandbyMember, StandbyTopology, UnitSetDetail } from '../src/api';
import { api, button, checkPage, field, openAs, see } from './browser';

const ORDERS = '/databases/local/shop/orders';
const SWITCH_OVER = 'Switch over to this standby';
const sourceFolder = 's3://backups/production/shop/orders/';

/** Returns a source and its standby. The recording has none, and StandbyApiIT tests how the hub finds them. */
async function pair(): Promise<[StandbyMember, StandbyMember]> {
  const { row } = await api<UnitSetDetail>('admin', 'GET', '/clusters/local/projects/shop/unitsets/orders');
  const units = (...roles: string[]) => roles.map((role, index) => ({ name: `orders-${index}`, role, ready: true }));
  return [
    {
      row,
      role: 'source',
      reason: 'Source',
      message: '',
      streaming: false,
      units: units('Standby', 'Primary', 'Standby'),
    },
    {
      row: { ...row, project: 'sandbox', name: 'orders-dr', state: 'Standby' },
      role: 'standby',
      reason: 'Following',
      message: '',
      streaming: true,
      lagSeconds: 2,
      dataUntil: '2027-01-01T08:00:00Z',
      units: units('Standby', 'Standby'),
    },
  ];
}

const serving = (topology: Partial<StandbyTopology>) => (page: Page) =>
  page.route('**/unitsets/orders/standbys', (route) =>
    route.fulfill({ json: { sourceFolder, unreachableClusters: [], ...topology } }),
  );

test('a source and its standby are one topology, which leads to the switchover', async () => {
  const page = await openAs('admin', ORDERS, { before: serving({ members: await pair() }) });
  const standbys = page.getByRole('list', { name: 'Standbys' });
  await see(standbys.getByText('Streaming'));
  await see(standbys.getByText('Lag 2 s'));
  expect(await standbys.getByRole('link').getAttribute('href')).toBe('/databases/local/sandbox/orders-dr');
  await checkPage(page, 'database-standby');

  await button(standbys, SWITCH_OVER).click();

  await see(page.getByRole('heading', { name: 'Switch over to a standby' }));
  expect(await field(page, 'Standby').inputValue()).toBe('orders-dr');
  await see(page.getByText('local/sandbox has no database orders-dr'));
});

test('the owner of only the source cannot switch over to a standby', async () => {
  const page = await openAs('olivia', ORDERS, { before: serving({ members: await pair() }) });

  await see(page.getByRole('button', { name: SWITCH_OVER, disabled: true }));
});

test('a standby whose source is unreachable is still shown, also in Chinese', async () => {
  const [, standby] = await pair();
  const before = serving({ members: [standby], unreachableClusters: ['east'] });
  const page = await openAs('admin', ORDERS, { before, locale: 'zh-CN' });

  await see(page.getByText('集群 east 无响应'));
  await see(page.getByText(sourceFolder));
  expect(await button(page, '切换到此备库').count()).toBe(0);
  await checkPage(page, 'database-standby-unreachable');
});

test('a held standby shows its time, and a detaching one offers no switchover', async () => {
  const [source, standby] = await pair();
  const held = { ...standby, held: true, until: '2027-01-01T07:00:00Z' };
  const detaching = { ...standby, row: { ...standby.row, name: 'drill' }, reason: 'Detaching' };
  const page = await openAs('admin', ORDERS, { before: serving({ members: [source, held, detaching] }) });

  await see(page.getByText('Held standby'));
  await see(page.getByText(held.until));
  await see(page.getByText('Detaching'));
  expect(await button(page, SWITCH_OVER).count()).toBe(1);
});

test('a detached database says so, also in Chinese', async () => {
  const [source] = await pair();
  const before = serving({ members: [{ ...source, reason: 'Detached' }] });
  const page = await openAs('admin', ORDERS, { before, locale: 'zh-CN' });

  await see(page.getByText('已分离'));
});
