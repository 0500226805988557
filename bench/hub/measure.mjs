// Measures a running hub: lists through its API, and the first load and live updates in a browser.
// usage: measure.mjs API-SERVER PKI-FOLDER HUB SETS ROUNDS
import { execSync } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { chromium } from '../../platform/hub/console/node_modules/playwright-core/index.mjs';
import { apiServer, projectOf, unitSetsIn } from './api-server.mjs';
import { TIMEOUT_MS, report, signIn } from './hub-client.mjs';

const [address, pkiFolder, hub, sets, rounds] = process.argv.slice(2);
const send = apiServer(address, pkiFolder);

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

const admin = await signIn(hub, send);
await admin.awaitSets(Number(sets));
report('filtered and sorted list', await admin.timeLists(rounds));
const browser = await chromium.launch({
  executablePath: execSync('command -v chromium', { encoding: 'utf8' }).trim(),
  args: ['--disable-quic', '--disable-background-networking', '--disable-component-update', '--disable-sync'],
});
try {
  const page = await browser.newPage();
  const [name, value] = admin.cookie.split(/=(.*)/);
  await page.context().addCookies([{ name, value, url: hub }]);
  await measureFirstLoad(page);
  await measureChanges(page);
} finally {
  await browser.close();
}
