import { expect, it } from 'vitest';
import { mergePatch, parseSpec } from './specPatch';

it('patches only what was edited, removes with null, and replaces whole lists', () => {
  const before = {
    units: 3,
    resources: { cpu: '1', memory: '1Gi' },
    storages: [{ size: '1Gi' }],
    tls: { on: true },
    old: 1,
  };
  const after = { units: 3, resources: { memory: '2Gi' }, storages: [{ size: '2Gi' }], tls: { on: true }, added: {} };
  expect(mergePatch(before, after)).toEqual({
    resources: { cpu: null, memory: '2Gi' },
    storages: [{ size: '2Gi' }],
    added: {},
    old: null,
  });
});

it('accepts only a JSON object as a spec', () => {
  expect(parseSpec('{"units": 1}')).toEqual({ spec: { units: 1 } });
  for (const text of ['[]', 'null', 'units: 1']) expect(parseSpec(text)).toHaveProperty('error');
});
