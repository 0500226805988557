import { expect, test } from 'vitest';
import type { Schema } from '../forms/schema';
import { clearStalePicks, fromUrlParameters, toUrlParameters } from './parameters';

const schema: Schema = {
  type: 'object',
  properties: {
    cluster: { type: 'string', 'x-picker': 'cluster' },
    project: { type: 'string', 'x-picker': 'project' },
    name: { type: 'string', 'x-picker': 'database' },
    to: { type: 'string', 'x-picker': 'cluster' },
    store: { type: 'string', 'x-picker': 'backupStore', 'x-cluster': 'to' },
    units: { type: 'integer' },
    verify: { type: 'boolean' },
    pin: { type: 'string', format: 'password' },
    bucket: { type: 'object', properties: { secretKey: { type: 'string' } } },
  },
};

test('values survive the URL with their types, and secrets stay out of it', () => {
  const values = { cluster: 'a', name: '17', units: 3, verify: false };
  const params = toUrlParameters('move', schema, { ...values, pin: 'hush', bucket: { secretKey: 'hush' } });
  expect(params.toString()).not.toContain('hush');
  expect(fromUrlParameters(schema, params)).toEqual(values);
});

test('another cluster clears only what was picked in the previous one', () => {
  const before = { cluster: 'a', project: 'shop', name: 'orders', to: 'b', store: 's3' };
  expect(clearStalePicks(schema, before, { ...before, to: 'c' })).toEqual({ ...before, to: 'c', store: undefined });
  expect(clearStalePicks(schema, before, { ...before, cluster: 'c' })).toMatchObject({ cluster: 'c', to: 'b' });
  expect(clearStalePicks(schema, before, { ...before, cluster: 'c' })).not.toHaveProperty('name');
  expect(clearStalePicks(schema, { project: 'shop' }, { project: 'shop', cluster: 'a' })).toHaveProperty('project');
});
