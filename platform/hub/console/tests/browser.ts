import { AxeBuilder } from '@axe-core/playwright';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { chromium, type Browser, type BrowserContextOptions, type Locator, type Page } from 'playwright-core';
import { expect, inject, onTestFailed, onTestFinished } from 'vitest';

/** The accounts of the recorded cluster. All but admin and nobody have their role in the project shop. Tests add approvers. */
export type Account = 'admin' | 'olivia' | 'oscar' | 'dev' | 'vera' | 'nobody' | `approver-${string}`;

export const hubUrl = process.env.UPM_HUB_TEST_URL!.replace(/\/$/, '');
export const password = readFileSync(process.env.UPM_HUB_TEST_PASSWORD_FILE!, 'utf8').trim();

const HEADERS = { 'X-Requested-With': 'tests', 'Content-Type': 'application/json' };
const sessions = new Map<Account, string>();
let browser: Promise<Browser> | undefined;

/** Returns the value of a new session's cookie. */
export async function signIn(name: string, secret = password): Promise<string> {
  const response = await fetch(`${hubUrl}/api/v1/session`, {
    method: 'POST',
    headers: HEADERS,
    body: JSON.stringify({ name, password: secret }),
  });
  const cookie = /upm_session=([^;]+)/.exec(response.headers.get('Set-Cookie') ?? '')?.[1];
  if (!cookie) throw new Error(`${name} could not sign in: ${await response.text()}`);
  return cookie;
}

// Hashing a password is slow by design, so each account signs in once.
async function sessionOf(account: Account) {
  if (!sessions.has(account)) sessions.set(account, await signIn(account));
  return sessions.get(account)!;
}

/** Calls the API beside the browser, to prepare a test or to check its effect. The path is below /api/v1. */
export async function api<T = unknown>(account: Account, method: string, path: string, body?: unknown): Promise<T> {
  const headers = { ...HEADERS, Cookie: `upm_session=${await sessionOf(account)}` };
  const response = await fetch(`${hubUrl}/api/v1${path}`, { method, headers, body: JSON.stringify(body) });
  const text = await response.text();
  if (!response.ok) throw new Error(`${method} ${path} failed with ${response.status}: ${text}`);
  return (text ? JSON.parse(text) : undefined) as T;
}

/** Returns a name that no earlier run against the same hub has used. */
export const uniqueName = (prefix: string) => `${prefix}-${Math.random().toString(36).slice(2, 7)}`;

interface OpenOptions extends BrowserContextOptions {
  /** Console errors that the test provokes. Responses with a 4xx status are never errors. */
  expectedErrors?: RegExp;
  /** Runs before the page loads, for example to intercept requests. */
  before?: (page: Page) => Promise<unknown>;
}

async function screenshot(page: Page, name: string) {
  const folder = process.env.UPM_SCREENSHOTS;
  if (!folder) return;
  const fullPage = (await page.getByRole('dialog').count()) === 0;
  await page.screenshot({ path: join(folder, `${name}.png`), fullPage, animations: 'disabled', caret: 'initial' });
}

// Chromium aborts its requests when a network interface of this machine changes, which happens whenever another suite
// starts a container. The page has to recover from that, as it does from a refused request.
const TOLERATED_ERRORS = /status of 4\d\d|net::ERR_NETWORK_CHANGED/;

/**
 * Opens a page of the console in a fresh profile, signed out if the account is null. The page closes with the test,
 * which fails if there was a console error, an uncaught exception or a violation of the content security policy.
 */
export async function openAs(
  account: Account | null,
  path: string,
  { expectedErrors, before, ...options }: OpenOptions = {},
): Promise<Page> {
  browser ??= chromium.connect(inject('browserEndpoint'));
  const context = await (
    await browser
  ).newContext({
    baseURL: hubUrl,
    viewport: { width: 1440, height: 900 },
    locale: 'en-US',
    timezoneId: 'UTC',
    reducedMotion: 'reduce',
    ...options,
  });
  context.setDefaultTimeout(15_000);
  if (account) await context.addCookies([{ name: 'upm_session', value: await sessionOf(account), url: hubUrl }]);
  await context.addInitScript(() =>
    document.addEventListener('securitypolicyviolation', (event) =>
      console.error(`CSP violation: ${event.violatedDirective} ${event.blockedURI}`),
    ),
  );
  const page = await context.newPage();
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(error.stack ?? error.message));
  page.on(
    'console',
    (message) => message.type() === 'error' && errors.push(`${message.text()} (${message.location().url})`),
  );
  let lastText = '';
  onTestFailed(() => console.log(`The page showed:\n${lastText}`));
  onTestFinished(async ({ task }) => {
    const unexpected = errors.filter((text) => !TOLERATED_ERRORS.test(text) && !expectedErrors?.test(text));
    if (task.result?.state === 'fail') {
      lastText = (await page.locator('body').innerText()).replace(/\s+/g, ' ').slice(0, 2000);
      await screenshot(page, `failed-${task.name.replace(/\W+/g, '-')}`);
    }
    // A route may still be fetching a reply for the page's next poll.
    await page.unrouteAll({ behavior: 'ignoreErrors' });
    await context.close();
    expect(unexpected).toEqual([]);
  });
  await before?.(page);
  await page.goto(path);
  return page;
}

/** Waits until something is visible. */
export async function see(locator: Locator) {
  await locator.first().waitFor();
}

/** Waits until nothing is loading, saves a screenshot if UPM_SCREENSHOTS names a folder, and checks accessibility. */
export async function checkPage(page: Page, name: string) {
  await page.waitForFunction(() => document.querySelector('h1') && !document.querySelector('.upm-loading'));
  // Colors are only final once their transitions have ended.
  await page.evaluate(() =>
    document
      .getAnimations()
      .filter((animation) => animation.effect?.getComputedTiming().endTime !== Infinity)
      .forEach((animation) => animation.finish()),
  );
  await screenshot(page, name);
  if (process.env.UPM_HUB_TEST_SKIP_AXE) return;
  // The legacy mode only differs for frames from other origins, and saves opening a second page.
  const { violations } = await new AxeBuilder({ page })
    .setLegacyMode()
    .options({ resultTypes: ['violations'] })
    .analyze();
  const found = violations.flatMap(({ id, nodes }) =>
    nodes.slice(0, 3).map((node) => `${id}: ${node.html.slice(0, 200)} ${node.failureSummary}`),
  );
  expect.soft(found, `accessibility of ${name}`).toEqual([]);
  const overflow = await page.evaluate(
    () => document.documentElement.scrollWidth - document.documentElement.clientWidth,
  );
  expect.soft(overflow, `horizontal overflow of ${name}`).toBe(0);
}

export const button = (scope: Page | Locator, name: string) => scope.getByRole('button', { name, exact: true });

export const row = (scope: Page | Locator, text: string) => scope.getByRole('row').filter({ hasText: text });

/** Finds a text box or a select by its label. */
export const field = (scope: Page | Locator, label: string) => scope.getByLabel(new RegExp(`^\\s*${label}\\s*\\*?$`));

/** Takes an open ChangeDialog from its form through the review, and waits until it has closed. */
export async function reviewAndApply(page: Page, submitLabel: string) {
  const dialog = page.getByRole('dialog');
  await button(dialog, 'Review').click();
  await button(dialog, submitLabel).click();
  await dialog.waitFor({ state: 'detached' });
}
