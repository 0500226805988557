// Connects links to a running hub, and measures it with a tenth of them and with all. Then it cuts the first link.
// usage: measure-clusters.mjs API-SERVER PKI-FOLDER FLEET-API-SERVER FLEET-PKI-FOLDER HUB HUB-PID LINKS SETS CUTS COMMAND…
// COMMAND starts SimulatedLinks. The first link is a process that waits for its Secret in the fleet's API server.
import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import net from 'node:net';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { apiServer, projectOf, unitSetsIn } from './api-server.mjs';
import { report, signIn, timeUntil } from './hub-client.mjs';

// Together these outlast the 30 s for which the hub caches an access review, so the times include its renewal.
const LIST_ROUNDS = 20;
const LIST_PAUSE_MS = 350;
const TICK_MS = 10;

const [address, pkiFolder, fleetAddress, fleetPkiFolder, hub, hubPid, ...rest] = process.argv.slice(2);
const [links, setsEach, cuts] = rest.slice(0, 3).map(Number);
const fleet = apiServer(fleetAddress, fleetPkiFolder);
const clusterName = (number) => `cluster-${number}`;

const mebibytes = (field) =>
  Math.round(readFileSync(`/proc/${hubPid}/status`, 'utf8').match(new RegExp(`${field}:\\s*(\\d+)`))[1] / 1024);

function hubCpuMilliseconds() {
  const fields = readFileSync(`/proc/${hubPid}/stat`, 'utf8').split(') ')[1].split(' ');
  return (Number(fields[11]) + Number(fields[12])) * TICK_MS;
}

/** A cut silences its connections for good, and closes none of them. So do those that are opened during the cut. */
async function startCuttableProxy() {
  let period = 0;
  const isCut = () => period % 2 === 1;
  const server = net.createServer((client) => {
    const opened = period;
    const upstream = net.connect(new URL(hub).port, '127.0.0.1');
    const works = () => period === opened && !isCut();
    for (const [from, to] of [[client, upstream], [upstream, client]]) {
      from.setNoDelay().unref();
      from.on('data', (data) => works() && to.write(data));
      from.on('close', () => works() && to.destroy());
      from.on('error', () => {});
    }
  });
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  return { url: `http://127.0.0.1:${server.address().port}`, cutOrHeal: () => period++ };
}

const admin = await signIn(hub, apiServer(address, pkiFolder));
const proxy = await startCuttableProxy();
const simulated = spawn(rest[3], rest.slice(4), { stdio: ['pipe', 'ignore', 'inherit'] });
let connected = 0;

async function growTo(count) {
  const cpuBefore = hubCpuMilliseconds();
  const added = count - connected;
  for (; connected < count; connected++) {
    const { token } = await admin.call('/clusters', { name: clusterName(connected) });
    if (connected > 0) simulated.stdin.write(`${token}\n`);
    else await fleet('POST', '/api/v1/namespaces/upm-system/secrets', { metadata: { name: 'upm-link' }, stringData: { hub: proxy.url, token } });
  }
  await admin.awaitSets(count * setsEach);
  console.log(`\n${count} links, ${count * setsEach} sets`);
  console.log(`the hub's CPU time until ${added} more clusters are listed: ${hubCpuMilliseconds() - cpuBefore} ms`);
}

async function measureLists(viewer) {
  const cpuBefore = hubCpuMilliseconds();
  const times = await Promise.all([admin, viewer].map((user) => user.timeLists(LIST_ROUNDS, LIST_PAUSE_MS)));
  report('list of an administrator', times[0]);
  report('list of a viewer of two projects', times[1]);
  console.log(`the hub's CPU time meanwhile: ${hubCpuMilliseconds() - cpuBefore} ms`);
  console.log(`the hub's resident memory: ${mebibytes('VmRSS')} MiB, peak ${mebibytes('VmHWM')} MiB`);
}

const isReachable = async () => (await admin.call('/clusters')).items.find(({ name }) => name === clusterName(0)).reachable;

const readyMessage = ({ status }) => status.conditions.find(({ type }) => type === 'Ready');

/** Returns the name of each set, with its message if it isn't ready: from the API server, or from the hub. */
async function rowsInCluster() {
  const { items } = await fleet('GET', '/apis/upm.syntropycloud.io/v1alpha2/unitsets');
  const rows = items.map((set) => `${set.metadata.name} ${readyMessage(set).status === 'True' ? '' : readyMessage(set).message}`);
  return rows.sort().join();
}

async function rowsInHub() {
  const rows = [];
  let cursor = '';
  do {
    const page = await admin.list({ filter: `cluster:${clusterName(0)}`, limit: 500, cursor });
    rows.push(...page.items.map((set) => `${set.name} ${set.health === 'healthy' ? '' : set.message}`));
    cursor = page.nextCursor;
  } while (cursor);
  return rows.sort().join();
}

/** During each cut one set is deleted, and another fails. The cuts differ in length, so that they end at any point of a retry. */
async function measureCuts() {
  const [noticed, returned] = [[], []];
  for (let round = 0; round < cuts; round++) {
    proxy.cutOrHeal();
    noticed.push(await timeUntil('the hub notices the cut', async () => !(await isReachable())));
    const [deleted, failed] = [2 * round, 2 * round + 1].map((number) => `${unitSetsIn(projectOf(number))}/db-${number}`);
    const condition = { type: 'Ready', status: 'False', reason: 'Benchmark', message: `Cut ${round}.`, lastTransitionTime: new Date().toISOString() };
    await fleet('PATCH', deleted, { metadata: { finalizers: null } });
    await fleet('DELETE', deleted);
    await fleet('PATCH', `${failed}/status`, { status: { state: 'Degraded', conditions: [condition] } });
    const expected = await rowsInCluster();
    await sleep(2300 * round);
    if ((await rowsInHub()) === expected) throw new Error('the link was not cut');
    proxy.cutOrHeal();
    returned.push(await timeUntil('the rows are equal', async () => (await isReachable()) && (await rowsInHub()) === expected, 100));
  }
  console.log();
  report('a cut until the hub shows it', noticed);
  report("its end until the rows equal the API server's", returned);
}

try {
  await growTo(links / 10);
  const viewer = await admin.addUser('viewer');
  for (const project of [projectOf(2), projectOf(3)]) {
    await admin.call('/role-bindings', { cluster: clusterName(0), project, role: 'viewer', subjectKind: 'user', subject: 'viewer' });
  }
  await timeUntil('the viewer sees sets', async () => (await viewer.list({ filter: projectOf(3) })).total > 0);
  await measureLists(viewer);
  await growTo(links);
  await measureLists(viewer);
  await measureCuts();
} finally {
  simulated.kill();
}
