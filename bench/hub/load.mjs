// Creates copies of a recorded UnitSet and its three Units, with their status. The first set is db-0.
// usage: load.mjs API-SERVER PKI-FOLDER SETS
import { readFileSync } from 'node:fs';
import { PROJECTS, apiServer, projectOf } from './api-server.mjs';

const RECORDING = new URL('../../platform/hub/src/test/resources/recorded/shop/objects.jsonl', import.meta.url);
const ORIGINAL = 'orders';
const PARALLEL_REQUESTS = 8;

const [address, pkiFolder, count] = process.argv.slice(2);
const send = apiServer(address, pkiFolder);
const recorded = readFileSync(RECORDING, 'utf8').trim().split('\n').map(JSON.parse);
const project = recorded.find(({ kind }) => kind === 'Project');
const set = recorded.find(({ kind, metadata }) => kind === 'UnitSet' && metadata.name === ORIGINAL);
const units = recorded.filter(({ kind, metadata }) => kind === 'Unit' && metadata.ownerReferences[0].name === ORIGINAL);

/** Creates a copy with the given metadata, and writes its status. Returns its uid. */
async function create(object, metadata) {
  const { name, labels, annotations } = object.metadata;
  const copy = { ...object, metadata: { name, labels, annotations, ...metadata } };
  const scope = metadata.namespace ? `/namespaces/${metadata.namespace}` : '';
  const path = `/apis/${object.apiVersion}${scope}/${object.kind.toLowerCase()}s`;
  const created = await send('POST', path, copy);
  await send('PUT', `${path}/${copy.metadata.name}/status`, { ...created, status: object.status });
  return created.metadata.uid;
}

async function createSet(number) {
  const namespace = projectOf(number);
  const renamed = (object) => JSON.parse(JSON.stringify(object).replaceAll(ORIGINAL, `db-${number}`));
  const uid = await create(renamed(set), { namespace });
  for (const unit of units.map(renamed)) {
    await create(unit, { namespace, ownerReferences: [{ ...unit.metadata.ownerReferences[0], uid }] });
  }
  if ((number + 1) % 100 === 0) console.error(`created ${number + 1} of ${count} sets`);
}

for (let number = 0; number < PROJECTS; number++) {
  await send('POST', '/api/v1/namespaces', { metadata: { name: projectOf(number) } });
  await create(project, { name: projectOf(number) });
}
const numbers = Array(Number(count)).keys();
await Promise.all(
  Array.from({ length: PARALLEL_REQUESTS }, async () => {
    for (const number of numbers) await createSet(number);
  }),
);
