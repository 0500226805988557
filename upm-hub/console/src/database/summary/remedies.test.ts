import { expect, it } from 'vitest';
import { remediesOf } from './remedies';

const remedies = (advice: string, about = 'unitset orders') => remediesOf({ about, advice }, ['orders-0', 'orders-1']);

it('offers both restarts of a hint', () => {
  expect(
    remedies('Do a rolling restart: upm restart unitset/orders -n shop. Or: upm restart unit/orders-1 -n shop'),
  ).toEqual([
    { kind: 'operation', operation: 'restart', values: {} },
    { kind: 'operation', operation: 'restart', values: { unit: 'orders-1' } },
  ]);
});

it('never accepts data loss for the user', () => {
  expect(remedies('Run upm promote orders --to orders-1 --accept-data-loss -n shop.')).toEqual([
    { kind: 'operation', operation: 'promote', values: { to: 'orders-1' } },
  ]);
});

it('fills in the unit and the donor of a rebuild', () => {
  expect(remedies('upm rebuild orders-0 --from orders-1. That makes it a standby.')).toEqual([
    { kind: 'operation', operation: 'rebuild', values: { unit: 'orders-0', from: 'orders-1' } },
  ]);
});

it('leads to the tab that has the field or the log', () => {
  expect(remedies('Fix spec.parameters: kubectl -n shop edit unitset orders')).toEqual([
    { kind: 'tab', tab: 'parameters' },
    { kind: 'edit' },
  ]);
  expect(remedies('Check: upm logs orders-0 -n shop --tail 50')).toEqual([
    { kind: 'tab', tab: 'logs', unit: 'orders-0' },
  ]);
});

it('has a place to look for a hint without a command', () => {
  expect(remedies('Wait.', 'unit orders-1')).toEqual([{ kind: 'tab', tab: 'logs', unit: 'orders-1' }]);
  expect(remedies('Wait.', 'databaseuser app')).toEqual([{ kind: 'tab', tab: 'access' }]);
  expect(remedies('Wait.')).toEqual([{ kind: 'tab', tab: 'events' }]);
});

it('gives a warning of a plugin one button for each command and field', () => {
  const message = 'Run upm backup orders, or upm run orders-1 rebuild-indexes. Raise spec.storagePolicy.growUpTo.';
  expect(remediesOf({ about: 'Unit orders-1', advice: message, message }, ['orders-1'])).toEqual([
    { kind: 'operation', operation: 'action:rebuild-indexes', values: { unit: 'orders-1' } },
    { kind: 'operation', operation: 'storage-policy', values: {} },
    { kind: 'tab', tab: 'backups' },
  ]);
});
