import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { button, field, openAs, password, row, see } from '../tests/browser';

/** Returns a value that HubJourneyIT passes in the environment. */
export function given(name: string): string {
  const value = process.env[`UPM_JOURNEY_${name}`];
  if (!value) throw new Error(`UPM_JOURNEY_${name} is not set. HubJourneyIT runs the journeys; see README.md.`);
  return value;
}

/** Returns the path of a file in the private folder that the journeys share with HubJourneyIT. */
export const sharedFile = (name: string) => join(given('FOLDER'), name);

export const project = given('PROJECT');

/** Every step may have to wait for Pods. */
export const STEP_TIMEOUT = 300_000;

/** Opens the overview in the session of the first journey. */
export async function openConsole(timezoneId = 'UTC'): Promise<Page> {
  const page = await openAs(null, '/', { storageState: sharedFile('session.json'), timezoneId });
  page.setDefaultTimeout(STEP_TIMEOUT);
  return page;
}

/** Opens the one-time login link. */
export async function signInWithLink(): Promise<Page> {
  const page = await openAs(null, readFileSync(sharedFile('link'), 'utf8'));
  page.setDefaultTimeout(STEP_TIMEOUT);
  // Only a hub's first login asks for a password.
  const newPassword = field(page, 'New password');
  await see(newPassword.or(page.getByRole('heading', { name: 'Overview' })));
  if (await newPassword.isVisible()) {
    await newPassword.fill(password);
    await field(page, 'Repeat the password').fill(password);
    await button(page, 'Set password and sign in').click();
  }
  return page;
}

export const link = (scope: Page | Locator, name: string) => scope.getByRole('link', { name, exact: true });

export const navigate = (page: Page, name: string) =>
  link(page.getByRole('navigation', { name: 'Main navigation' }), name).click();

export const openTab = (page: Page, name: string) =>
  link(page.getByRole('navigation', { name: 'Pages of this database' }), name).click();

export async function openDatabase(page: Page, name: string) {
  await navigate(page, 'Databases');
  await page.getByRole('searchbox').fill(project);
  await link(row(page, project), name).click();
  await see(page.getByRole('heading', { name, exact: true }));
}

/** Takes the wizard up to its step Backups. */
export async function beginDatabase(page: Page, engine: string, name: string, units: number) {
  await navigate(page, 'Databases');
  await link(page, 'Create database').first().click();
  await page.getByRole('group', { name: 'Engine' }).getByText(engine, { exact: true }).click();
  await field(page, 'Project').selectOption({ label: project });
  await field(page, 'Name').fill(name);
  await button(page, 'Next').click();
  await field(page, 'Units').fill(String(units));
  await field(page, 'Storage size').fill('1Gi');
  await page.getByRole('list', { name: 'Steps' }).getByRole('button', { name: 'Backups' }).click();
}

/** Finishes the wizard, and waits for the database and its first scheduled backup. */
export async function finishDatabase(page: Page, name: string, units: number) {
  await see(page.getByRole('checkbox', { name: 'Take scheduled backups', checked: true }));
  await button(page, 'Skip to review').click();
  await button(page, 'Create database').click();
  await awaitHealthy(page, name, units);
  await openTab(page, 'Backups');
  await see(backupRow(page, 'scheduled').getByText('Succeeded'));
}

export const backupRow = (page: Page, text: string) => row(page.getByRole('table', { name: 'Backups' }), text);

/** Waits on a database's page, which is never reloaded, so this also tests the live updates. */
export async function awaitHealthy(page: Page, name: string, units: number) {
  await see(page.getByRole('heading', { name, exact: true }));
  await see(page.getByText(`${units}/${units} units ready`));
  await see(page.getByText('Healthy', { exact: true }));
  await see(page.getByText('Clients can write'));
}

/** Reveals the administrator's password, and leaves it for HubJourneyIT's client. */
export async function savePassword(page: Page, name: string) {
  const dialog = page.getByRole('dialog');
  await openTab(page, 'Summary');
  await button(page, `Credentials of ${name}-admin-connection`).click();
  await button(dialog, 'Show password').click();
  const entry = dialog.getByRole('definition').filter({ has: button(page, 'Copy: password') });
  writeFileSync(sharedFile(`${name}.password`), await entry.locator('code').innerText());
  await page.keyboard.press('Escape');
}

export async function openPlugin(page: Page, id: string): Promise<Locator> {
  await navigate(page, 'Plugins');
  return row(page.getByRole('table', { name: 'Plugins' }), id);
}

/** Waits until a plugin's row shows this version alone, without a pending one. */
export async function awaitPlugin(plugin: Locator, version: string) {
  await see(plugin.getByRole('cell', { name: version, exact: true }));
  await see(plugin.getByText('Ready', { exact: true }));
}
