import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import type { Change, Ticket } from '../src/api';
import { api, button, checkPage, field, openAs, password, reviewAndApply, row, see, uniqueName } from './browser';

const SHOP = '/clusters/local/projects/shop';

/** The default tier has no time for these. */
const longTest = test.runIf(process.env.UPM_HUB_TEST_LONG);

/** Deletes something when the test ends, unless the test has done that. */
const deleteAfterwards = (path: string) =>
  onTestFinished(() =>
    api('admin', 'DELETE', path).then(
      () => undefined,
      () => undefined,
    ),
  );

async function requireApproval(action: string) {
  const path = `/approval-rules/${uniqueName('rule')}`;
  await api('admin', 'PUT', path, { actions: [action], approvals: 1, group: 'administrators' });
  deleteAfterwards(path);
  return path;
}

async function ticketNumber(page: Page) {
  await page.waitForURL(/\/tickets\/\d+$/);
  return Number(page.url().split('/').at(-1));
}

/** Clicks a button of the page, and then the one with the same name in its dialog. */
async function confirm(page: Page, label: string) {
  await button(page, label).click();
  await button(page.getByRole('dialog'), label).click();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
}

const state = (page: Page, text: string) => page.locator('h1 + *').getByText(text, { exact: true });

test('a rule turns a change into a ticket, which a second user approves', async () => {
  const [rule, store] = [uniqueName('stores'), uniqueName('vault')];
  deleteAfterwards(`/approval-rules/${rule}`);
  deleteAfterwards(`${SHOP}/backup-stores/${store}`);
  const admin = await openAs('admin', '/approvals');
  await button(admin, 'Add rule').click();
  await field(admin, 'Name').fill(rule);
  await admin.getByRole('textbox', { name: 'Actions' }).fill('unitset.delet');
  await see(admin.getByRole('status').getByText(/unitset\.delet/));
  await admin.getByRole('textbox', { name: 'Actions' }).fill('backup-store.create');
  await field(admin, 'Group of approvers').fill('administrators');
  await admin.getByRole('checkbox', { name: 'Start only in a maintenance window' }).check();
  await field(admin, 'To').fill('22:00');
  await checkPage(admin, 'rule');
  await button(admin, 'Save').click();
  await see(row(admin, rule).getByText('Maintenance window: Daily 22:00–22:00 (UTC)'));

  const olivia = await openAs('olivia', '/projects/local/shop');
  await button(olivia, 'Create backup store').click();
  await field(olivia, 'Name').fill(store);
  await field(olivia, 'Bucket').fill('backups');
  await field(olivia, 'Backup encryption').selectOption('None');
  await button(olivia, 'Review').click();
  await see(olivia.getByText('1 approval from group administrators'));
  await field(olivia, 'Reason').fill('The <b>old</b> bucket is full.');
  await checkPage(olivia, 'change-needs-approval');
  await button(olivia, 'Request approval').click();
  const number = await ticketNumber(olivia);
  await see(olivia.getByRole('button', { name: 'Approve', disabled: true, description: /another user/ }));
  expect(JSON.stringify(await api('olivia', 'GET', `${SHOP}/backup-stores`))).not.toContain(store);
  await field(olivia, 'Comment').fill('It is urgent.');
  await button(olivia, 'Add comment').click();

  await see(admin.getByRole('link', { name: 'Tickets 1 awaits your approval' }));
  await admin.getByRole('link', { name: 'Overview' }).click();
  await admin.getByRole('link', { name: new RegExp(`^#${number} `) }).click();
  await see(admin.getByText('The <b>old</b> bucket is full.'));
  await see(admin.getByText('It is urgent.'));
  await checkPage(admin, 'ticket');
  await confirm(admin, 'Approve');

  await see(state(olivia, 'Done'));
  await see(olivia.getByText('Approved by admin.'));
  await olivia.getByRole('list', { name: 'Changes' }).getByRole('link', { name: 'shop' }).click();
  await see(row(olivia, store));
});

test('the end of a ticket is reported on another page', async () => {
  await requireApproval('backup-store.create');
  const olivia = await openAs('olivia', '/projects/local/shop');
  await button(olivia, 'Create backup store').click();
  await field(olivia, 'Name').fill(uniqueName('vault'));
  await field(olivia, 'Bucket').fill('backups');
  await field(olivia, 'Backup encryption').selectOption('None');
  await button(olivia, 'Review').click();
  await field(olivia, 'Reason').fill('The old bucket is full.');
  await button(olivia, 'Request approval').click();
  const number = await ticketNumber(olivia);
  await olivia.getByRole('link', { name: 'Overview' }).click();

  await api('admin', 'POST', `/tickets/${number}/decisions`, { decision: 'reject', comment: 'Use the other one.' });

  await see(olivia.getByText(`Ticket ${number} was rejected`));
});

test('a ticket whose requester is gone can still be rejected', async () => {
  const name = `approver-${uniqueName('gone')}` as const;
  await api('admin', 'POST', '/users', { name, password, groups: ['administrators'] });
  deleteAfterwards(`/users/${name}`);
  await requireApproval('operation.pause');
  const { ticket } = await api<Change>(name, 'POST', `${SHOP}/unitsets/sessions/operations`, { operation: 'pause' });
  await api('admin', 'DELETE', `/users/${name}`);

  const page = await openAs('admin', `/tickets/${ticket}`);
  await see(page.getByRole('button', { name: 'Approve', disabled: true, description: /disabled or deleted/ }));
  await button(page, 'Reject').click();
  await page.getByRole('dialog').getByRole('textbox').fill('Its requester has left.');
  await button(page.getByRole('dialog'), 'Reject').click();
  await see(state(page, 'Rejected'));
});

longTest('a plan that changes on screen must be read again before it can be approved', async () => {
  const name = uniqueName('shifty');
  const path = `${SHOP}/unitsets/${name}`;
  const setCpu = (cpu: string) => api<Change>('olivia', 'PATCH', path, { spec: { resources: { requests: { cpu } } } });
  await api('olivia', 'POST', `${SHOP}/unitsets`, { name, engine: 'redis' });
  deleteAfterwards(`${path}?confirm=${name}`);
  const rule = await requireApproval('unitset.change');
  const { ticket } = await setCpu('70m');
  await api('admin', 'DELETE', rule);

  const page = await openAs('admin', `/databases/local/shop/${name}`);
  const dialog = page.getByRole('dialog');
  await page.getByRole('table', { name: 'Tickets' }).getByRole('link').click();
  await button(page, 'Approve').click();
  // The hub plans again when the ticket is approved, here from another tab.
  await setCpu('60m');
  const { plan } = await api<Ticket>('admin', 'GET', `/tickets/${ticket}`);
  await api('admin', 'POST', `/tickets/${ticket}/decisions`, { decision: 'approve', digest: plan.digest });
  await see(dialog.getByRole('button', { name: 'Approve', disabled: true, description: /The plan has changed/ }));
  await see(dialog.getByText(`--digest ${plan.digest}`));
  await button(dialog, 'Cancel').click();
  await see(page.getByRole('button', { name: 'Approve', disabled: true, description: /read the new one/ }));
  await see(page.locator('.upm-added', { hasText: '60m' }));
  await checkPage(page, 'ticket-plan-changed');
  await button(page, 'I have read the new plan').click();
  await see(page.getByRole('button', { name: 'Approve', disabled: false }));

  await button(page, 'Reject').click();
  await field(dialog, 'Comment').fill('It has enough CPU.');
  await button(dialog, 'Reject').click();
  await see(state(page, 'Rejected'));
  await page.getByRole('navigation', { name: 'Breadcrumb' }).getByText('Tickets').click();
  await page.getByRole('link', { name: 'All', exact: true }).click();
  await see(row(page, name).getByText('Rejected', { exact: true }));
  await checkPage(page, 'tickets');
});

const STORES = '/clusters/${parameters.cluster}/projects/${parameters.project}/backup-stores';

/** Its run fails while STORE-gate is missing, and then waits for a store that never comes. */
const workflowFile = (name: string) => `name: ${name}
title: Add a store
description: Adds a backup store.
parameters:
  type: object
  required: [cluster, project, store]
  properties:
    cluster: {type: string, x-picker: cluster}
    project: {type: string, x-picker: project}
    store: {type: string}
steps:
  - name: create
    kind: apply
    title: Create the store
    method: POST
    path: ${STORES}
    body: {name: "\${parameters.store}", bucket: backups, encryption: none}
    remains: The store \${parameters.store} is kept.
  - name: gate
    kind: check
    title: Find the second store
    get: ${STORES}
    select: {from: /items, where: [{at: /name, equals: "\${parameters.store}-gate"}]}
  - name: never
    kind: await
    title: Wait for the third store
    get: ${STORES}
    until: [{at: /items, some: [{at: /name, equals: never}]}]
    progress: The third store is missing.
`;

longTest('a new workflow runs as an emergency, fails, is retried, cancelled and reviewed', async () => {
  const [workflow, store] = [uniqueName('add-store'), uniqueName('vault')];
  for (const name of [store, `${store}-gate`]) deleteAfterwards(`${SHOP}/backup-stores/${name}`);
  deleteAfterwards(`/workflows/${workflow}`);
  const rule = await requireApproval('backup-store.create');
  const admin = await openAs('admin', '/approvals/workflows');
  await button(admin, 'Add workflow').click();
  await see(admin.getByText('The file is valid.'));
  await field(admin, 'YAML').fill(workflowFile(workflow).replace('kind: check', 'kind: guess'));
  await see(admin.getByRole('alert').getByText('guess'));
  await checkPage(admin, 'workflow-editor');
  await field(admin, 'YAML').fill(workflowFile(workflow));
  await see(admin.getByText('The file is valid.'));
  await button(admin, 'Save').click();
  await see(row(admin, workflow));

  const olivia = await openAs('olivia', '/tickets/new');
  await olivia.getByRole('link', { name: 'Add a store' }).click();
  await field(olivia, 'Cluster').selectOption('local');
  await field(olivia, 'Project').selectOption('shop');
  await field(olivia, 'Store').fill(store);
  await olivia.getByRole('checkbox', { name: 'Emergency change' }).check();
  await see(olivia.getByRole('button', { name: 'Run as emergency change', disabled: true, description: /reason/ }));
  await field(olivia, 'Reason').fill('Backups fail.');
  await see(olivia.getByText(`--set store=${store} --reason 'Backups fail.' --emergency`));
  await checkPage(olivia, 'ticket-new');
  await button(olivia, 'Run as emergency change').click();
  const number = await ticketNumber(olivia);
  await see(state(olivia, 'Failed'));
  await see(olivia.getByText(`The store ${store} is kept.`));

  await api('admin', 'DELETE', rule);
  await api('olivia', 'POST', `${SHOP}/backup-stores`, {
    name: `${store}-gate`,
    bucket: 'backups',
    encryption: 'none',
  });
  await confirm(olivia, 'Retry');
  const waiting = olivia.locator('[aria-current=step]');
  await see(waiting.getByText('The third store is missing.'));
  await see(waiting.getByText('deadline'));
  await confirm(olivia, 'Cancel ticket');
  await see(state(olivia, 'Cancelled'));

  const zoomed = { viewport: { width: 640, height: 400 }, locale: 'zh-CN', colorScheme: 'dark' } as const;
  const reviewer = await openAs('admin', `/tickets/${number}`, zoomed);
  await see(reviewer.getByRole('list', { name: '执行步骤' }).getByText('生成执行计划'));
  await checkPage(reviewer, 'zoom-ticket-dark-zh');
  await confirm(reviewer, '标记为已复核');
  await state(olivia, 'Awaiting review').waitFor({ state: 'detached' });
});

longTest('a webhook is tested, and shows its last delivery', async () => {
  const name = uniqueName('chat');
  const paths: string[] = [];
  const receiver = createServer((request, response) => {
    paths.push(request.url ?? '');
    response.writeHead(204).end();
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void receiver.close());
  deleteAfterwards(`/webhooks/${name}`);
  await once(receiver, 'listening');

  const page = await openAs('admin', '/approvals/webhooks');
  await button(page, 'Add webhook').click();
  await field(page, 'Name').fill(name);
  await field(page, 'URL').fill(`http://127.0.0.1:${(receiver.address() as AddressInfo).port}/private-path`);
  await page.getByRole('checkbox', { name: 'Failed' }).check();
  await button(page, 'Save').click();
  await button(row(page, name), 'Send test').click();
  await see(row(page, name).getByText('Succeeded'));
  expect(paths).toEqual(['/private-path']);
  expect(await page.content()).not.toContain('private-path');
  await checkPage(page, 'webhooks');
  await button(row(page, name), 'Delete').click();
  await button(page.getByRole('dialog'), 'Delete').click();
  await see(page.getByText('No webhooks yet'));
});

longTest('a project is protected at once, and loses its protection only with an approval', async () => {
  const project = uniqueName('guarded');
  const approver = uniqueName('approver') as `approver-${string}`;
  await api('admin', 'POST', '/users', { name: approver, password, groups: ['administrators'] });
  deleteAfterwards(`/users/${approver}`);
  await api('admin', 'POST', '/clusters/local/projects', { name: project });
  deleteAfterwards(`/clusters/local/projects/${project}?confirm=${project}`);

  const page = await openAs('admin', `/projects/local/${project}`);
  const protection = page.getByRole('checkbox', { name: 'Protect this project' });
  await button(page, 'Protection & labels').click();
  await protection.check();
  await button(page, 'Add label').click();
  await field(page, 'Label 1').fill('tier');
  await field(page, 'Value 1').fill('gold');
  await reviewAndApply(page, 'Save');
  await see(page.getByText('Protected', { exact: true }));
  await see(page.getByText('tier=gold'));

  await button(page, 'Protection & labels').click();
  await protection.uncheck();
  await reviewAndApply(page, 'Request approval');
  const ticket = `/tickets/${await ticketNumber(page)}`;
  const { plan } = await api<Ticket>(approver, 'GET', ticket);
  await api(approver, 'POST', `${ticket}/decisions`, { decision: 'approve', digest: plan.digest });
  await see(state(page, 'Done'));
});

test("a ticket's messages have the console's time zone", async () => {
  const { number } = await api<Ticket>('olivia', 'POST', '/tickets?confirm=orders', {
    workflow: 'restart',
    parameters: { cluster: 'local', project: 'shop', name: 'orders' },
    notBefore: new Date(Date.now() + 86_400_000).toISOString(),
  });
  onTestFinished(() => api('olivia', 'POST', `/runs/${number}/cancel`, {}));
  const ticket = await api<Ticket>('olivia', 'GET', `/tickets/${number}`);
  const text = 'It has waited since 2027-01-01T00:00:00Z.';
  const json = { ...ticket, message: text, history: [{ type: 'failed', time: ticket.created, text }] };
  const page = await openAs('olivia', `/tickets/${number}`, {
    timezoneId: 'Asia/Shanghai',
    before: (page) => page.route(`**/api/v1/tickets/${number}`, (route) => route.fulfill({ json })),
  });

  await see(page.getByText('It has waited since'));
  expect(await page.getByText(/It has waited since .*08:00:00 GMT\+8/).count()).toBe(2);
});
