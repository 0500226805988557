// A client for the benchmark's hub.
import { createHash, randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';

export const TIMEOUT_MS = 180_000;

const SORTS = ['health', 'name', '-created', 'storageSize', '-project'];
const FILTERS = ['db', 'db-1', 'project:project-3', 'engine:postgresql', 'engine:postgresql db-2'];
// A pause between requests keeps them within the hub's rate limit.
const REQUEST_PAUSE_MS = 50;

export function report(name, milliseconds) {
  const sorted = milliseconds.toSorted((a, b) => a - b);
  const quantile = (share) => Math.round(sorted[Math.ceil(share * sorted.length) - 1]);
  console.log(`${name}: median ${quantile(0.5)} ms, p95 ${quantile(0.95)} ms, most ${quantile(1)} ms, of ${sorted.length}`);
}

/** Returns the milliseconds until the condition holds. */
export async function timeUntil(description, condition, pause = REQUEST_PAUSE_MS) {
  const began = performance.now();
  while (!(await condition())) {
    if (performance.now() - began > TIMEOUT_MS) throw new Error(`timed out waiting until ${description}`);
    await sleep(pause);
  }
  return performance.now() - began;
}

async function request(hub, path, body, cookie = '') {
  const response = await fetch(`${hub}/api/v1${path}`, {
    method: body ? 'POST' : 'GET',
    headers: { 'Content-Type': 'application/json', 'X-Requested-With': 'bench', cookie },
    body: body && JSON.stringify(body),
  });
  if (!response.ok) throw new Error(`${path}: ${response.status} ${await response.text()}`);
  return response;
}

class Session {
  constructor(hub, response) {
    this.hub = hub;
    this.cookie = response.headers.getSetCookie()[0].split(';')[0];
  }

  /** Sends a GET, or with a body a POST. */
  async call(path, body) {
    return (await request(this.hub, path, body, this.cookie)).json();
  }

  list(query) {
    return this.call(`/unitsets?${new URLSearchParams(query)}`);
  }

  awaitSets(count) {
    return timeUntil(`the hub lists ${count} sets`, async () => (await this.list({ limit: 1 })).total === count, 250);
  }

  /** Returns the milliseconds of five lists in each round. */
  async timeLists(rounds, pause = REQUEST_PAUSE_MS) {
    const times = [];
    for (let round = 0; round < rounds; round++) {
      for (const [index, filter] of FILTERS.entries()) {
        await sleep(pause);
        const began = performance.now();
        const { items } = await this.list({ filter, sort: SORTS[(round + index) % SORTS.length] });
        times.push(performance.now() - began);
        if (items.length === 0) throw new Error(`the filter "${filter}" matches no set`);
      }
    }
    return times;
  }

  /** Creates an account, and signs it in. */
  async addUser(name) {
    const password = randomBytes(16).toString('hex');
    await this.call('/users', { name, password });
    return new Session(this.hub, await request(this.hub, '/session', { name, password }));
  }
}

/** Signs in as admin with a one-time link. `send` reaches the API server of the hub's cluster. */
export async function signIn(hub, send) {
  const token = randomBytes(32).toString('hex');
  const stringData = {
    sha256: createHash('sha256').update(token).digest('hex'),
    expires: new Date(Date.now() + TIMEOUT_MS).toISOString(),
  };
  await send('POST', '/api/v1/namespaces/upm-system/secrets', { metadata: { name: 'upm-hub-login' }, stringData });
  return new Session(hub, await request(hub, '/session/link', { token, password: randomBytes(16).toString('hex') }));
}
