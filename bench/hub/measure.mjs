// Measures a running hub: lists through its API, and the first load and live updates in a browser.
// usage: measure.mjs API-SERVER PKI-FOLDER HUB SETS ROUNDS
import { execSync } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { chromium } from '../../upm-hub/console/node_modules/playwright-core/index.mjs';
import { apiServer, projectOf, unitSetsIn } from './api-server.mjs';

const SORTS = ['health', 'name', '-created', 'storageSize', '-project'];
const FILTERS = ['db', 'db-1', 'project:project-3', 'engine:postgresql', 'engine:postgresql db-2'];
// A pause between requests keeps them within the hub's rate limit.
const REQUEST_PAUSE_MS = 50;
const TIMEOUT_MS = 60_000;

const [address, pkiFolder, hub, sets, rounds] = process.argv.slice(2);
const send = apiServer(address, pkiFolder);

function report(name, milliseconds) {
  const sorted = milliseconds.toSorted((a, b) => a - b);
  const quantile = (share) => Math.round(sorted[Math.ceil(share * sorted.length) - 1]);
  console.log(`${name}: median ${quantile(0.5)} ms, p95 ${quantile(0.95)} ms, most ${quantile(1)} ms, of ${sorted.length}`);
}

async function call(path, options) {
  const response = await fetch(`${hub}/api/v1${path}`, options);
  if (!response.ok) throw new Error(`${path}: ${response.status} ${await response.text()}`);
  return response;
}

/** Signs in with a one-time link, and returns the session's cookie. */
async function signIn() {
  const token = randomBytes(32).toString('hex');
  const stringData = {
    sha256: createHash('sha256').update(token).digest('hex'),
    expires: new Date(Date.now() + TIMEOUT_MS).toISOString(),
  };
  await send('POST', '/api/v1/namespaces/upm-system/secrets', { metadata: { name: 'upm-hub-login' }, stringData });
  const response = await call('/session/link', {
    method: 'POST',
    headers: { 'Content-Type': 'application/json', 'X-Requested-With': 'bench' },
    body: JSON.stringify({ token, password: randomBytes(16).toString('hex') }),
  });
  return response.headers.getSetCookie()[0].split(';')[0];
}

async function measureLists(cookie) {
  const list = async (query) => (await call(`/unitsets?${new URLSearchParams(query)}`, { headers: { cookie } })).json();
  const deadline = Date.now() + TIMEOUT_MS;
  while ((await list({})).total !== Number(sets)) {
    if (Date.now() > deadline) throw new Error(`the hub doesn't list all ${sets} sets`);
    await sleep(REQUEST_PAUSE_MS);
  }
  const times = [];
  for (let round = 0; round < rounds; round++) {
    for (const [index, filter] of FILTERS.entries()) {
      await sleep(REQUEST_PAUSE_MS);
      const began = performance.now();
      const { items } = await list({ filter, sort: SORTS[(round + index) % SORTS.length] });
      times.push(performance.now() - began);
      if (items.length === 0) throw new Error(`the filter "${filter}" matches no set`);
    }
  }
  report('filtered and sorted list', times);
}

/** Resolves as soon as the page's main area has the text. Playwright's own waiting polls too rarely for a measurement. */
const shown = (page, text) =>
  page.evaluate(
    ([text, timeout]) =>
      new Promise((resolve, reject) => {
        setTimeout(() => reject(new Error(`the page doesn't show "${text}"`)), timeout);
        const check = () => (document.querySelector('main')?.textContent.includes(text) ? resolve() : requestAnimationFrame(check));
        check();
      }),
    [text, TIMEOUT_MS],
  );

function reportProblem(message) {
  const condition = { type: 'Ready', status: 'False', reason: 'Benchmark', message, lastTransitionTime: new Date().toISOString() };
  return send('PATCH', `${unitSetsIn(projectOf(0))}/db-0/status`, { status: { state: 'Degraded', conditions: [condition] } });
}

/** Opens the overview with an empty cache. The size has all responses but the API's, as transferred, with their headers. */
async function measureFirstLoad(page) {
  const sizes = [];
  page.on('requestfinished', (request) => {
    if (!request.url().includes('/api/v1/')) sizes.push(request.sizes());
  });
  await reportProblem('First problem.');
  await page.goto(hub);
  await shown(page, 'First problem.');
  const bytes = (await Promise.all(sizes)).reduce((sum, size) => sum + size.responseBodySize + size.responseHeadersSize, 0);
  console.log(`first load: ${Math.round(bytes / 1000)} KB in ${sizes.length} requests`);
}

/** Each time starts before the write to the API server. The pauses differ, so that changes don't keep step with a timer. */
async function measureChanges(page) {
  const times = [];
  for (let round = 0; round < rounds; round++) {
    await sleep(1000 + Math.random() * 1000);
    const began = performance.now();
    await Promise.all([reportProblem(`Problem ${round}.`), shown(page, `Problem ${round}.`)]);
    times.push(performance.now() - began);
  }
  report('change until it is on the screen', times);
}

const cookie = await signIn();
await measureLists(cookie);
const browser = await chromium.launch({
  executablePath: execSync('command -v chromium', { encoding: 'utf8' }).trim(),
  args: ['--disable-quic', '--disable-background-networking', '--disable-component-update', '--disable-sync'],
});
try {
  const page = await browser.newPage();
  const [name, value] = cookie.split(/=(.*)/);
  await page.context().addCookies([{ name, value, url: hub }]);
  await measureFirstLoad(page);
  await measureChanges(page);
} finally {
  await browser.close();
}
