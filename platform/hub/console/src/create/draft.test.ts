import { expect, test } from 'vitest';
import type { Engine } from '../api';
import { seriesOfEdition } from '../shared/editions';
import {
  EMPTY_DRAFT,
  findMode,
  findStore,
  offeredEngines,
  selectEdition,
  selectEngine,
  selectMode,
  toRequest,
} from './draft';

const single = { name: 'single', minimumUnits: 1, description: '', archivesLogs: false };
const quorum = {
  name: 'quorum',
  minimumUnits: 3,
  description: '',
  archivesLogs: true,
  backupAction: 'copy',
  topologyKind: 'Quorum',
};
const engine: Engine = {
  type: 'demo',
  displayName: 'Demo',
  plugin: { id: 'demo', version: '1.0.0', active: true, bundled: true },
  series: [],
  defaults: {
    version: '2.1',
    singleUnitMode: 'single',
    replicatedMode: 'quorum',
    memory: '1Gi',
    cpu: '100m',
    tls: true,
  },
  modes: [single, quorum],
  actions: [],
  topologies: [],
  parameters: [],
};
const draft = { ...EMPTY_DRAFT, ...selectEngine(engine), project: 'shop', name: ' orders ', store: 's3' };

test('the mode follows the number of units until the user picks one', () => {
  expect(findMode(engine, draft)).toBe(single);
  expect(findMode(engine, { ...draft, units: ' 3' })).toBe(quorum);
  expect(findMode(engine, { ...draft, units: '3', mode: 'single' })).toBe(single);
  expect(findMode({ ...engine, defaults: undefined }, draft)).toBe(single);
});

test("picking a mode raises the units to the mode's minimum, and never lowers them", () => {
  expect(selectMode(quorum, draft).units).toBe('3');
  expect(selectMode(quorum, { ...draft, units: '5' }).units).toBe('5');
});

test("the request has the engine's defaults, and backups only in a mode that has them", () => {
  expect(toRequest(draft, engine)).toMatchObject({
    name: 'orders',
    version: '2.1',
    memory: '1Gi',
    units: 1,
    backup: undefined,
  });
  expect(toRequest({ ...draft, units: '3', archiveLogs: false }, engine)?.backup).toEqual({
    store: 's3',
    keepFor: '14d',
    archiveLogs: false,
  });
  expect(toRequest({ ...draft, units: '3', backup: false }, engine)?.backup).toBeUndefined();
});

test.each([{ name: ' ' }, { project: '' }, { units: 'three' }, { spec: '[1]' }, { spec: '{' }])(
  'there is no request with %j',
  (change) => {
    expect(toRequest({ ...draft, ...change }, engine)).toBeUndefined();
  },
);

test('an edition has its own default version and series, and is dropped with its engine', () => {
  const series = ['2.x', 'fork-2'].map((name) => ({ name, since: '2.0', until: '3.0' }));
  const editions = [{ name: 'fork', displayName: 'Fork', defaultVersion: '2.5', series: ['fork-2'] }];
  const forked = { ...engine, series, editions };
  const picked = { ...draft, ...selectEdition(forked, 'fork') };
  expect(toRequest(picked, forked)).toMatchObject({ edition: 'fork', version: '2.5' });
  expect(seriesOfEdition(forked, 'fork')).toEqual([series[1]]);
  expect(seriesOfEdition(forked, 'community')).toEqual([series[0]]);
  for (const change of [selectEdition(forked, ''), selectEngine(engine)]) {
    expect(toRequest({ ...picked, ...change }, engine)).toMatchObject({ edition: undefined, version: '2.1' });
  }
});

test('proxies are not offered, and engines without a topology come last', () => {
  const dashboard = { ...engine, displayName: 'A dashboard', modes: [] };
  expect(offeredEngines([dashboard, { ...engine, proxyFor: 'demo' }, engine])).toEqual([engine, dashboard]);
});

test('a stateless engine asks for no volume', () => {
  const cache = { ...engine, stateless: true };
  expect(toRequest({ ...draft, ...selectEngine(cache) }, cache)).toHaveProperty('storageSize', undefined);
  expect(toRequest(draft, engine)).toHaveProperty('storageSize', '10Gi');
});

test('only a store that the backup action can write to is preselected or stays selected', () => {
  const stores = [
    { name: 'past', asOf: '2026-01-01T00:00:00Z' },
    { name: 'secret', encrypted: true },
    { name: 'azure', agentOptions: true },
    { name: 'plain' },
  ].map((store) => ({ bucket: 'b', encrypted: false, agentOptions: false, etag: '', tested: true, ...store }));
  const withParameters = (...names: string[]): Engine => {
    const schema = { type: 'object', properties: Object.fromEntries(names.map((name) => [name, { type: 'string' }])) };
    const traits = { purpose: 'backup', destructive: false, engineState: 'running', cancellable: true } as const;
    return { ...engine, actions: [{ name: 'copy', description: '', schema, ...traits }] };
  };
  const [encrypting, direct] = [withParameters('destination', 'encryption'), withParameters('destination')];
  const picked = (store: string) => ({ ...draft, units: '3', store });

  expect(findStore(stores, encrypting, picked(''))).toBe('secret');
  expect(findStore(stores, direct, picked(''))).toBe('plain');
  expect(findStore(stores, direct, picked('secret'))).toBe('plain');
  expect(findStore(stores, direct, picked('just-created'))).toBe('just-created');
  expect(findStore(stores.slice(0, 3), direct, picked('secret'))).toBe('');
});

test('a test restore is requested only in a mode that has one', () => {
  const verifying = { ...draft, units: '3', verify: true };
  expect(toRequest(verifying, engine)?.backup?.verify).toBeUndefined();
  expect(toRequest(verifying, { ...engine, verifiableModes: ['quorum'] })?.backup?.verify).toBe(true);
});
