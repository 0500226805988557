import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { test } from 'vitest';
import { button, field, reviewAndApply } from '../tests/browser';
import { beginDatabase, finishDatabase, given, openConsole, savePassword, sharedFile } from './journey';

test('the wizard creates a backup store and a replicated database', async () => {
  const page = await openConsole();
  const dialog = page.getByRole('dialog');
  await beginDatabase(page, 'PostgreSQL', 'orders', 2);

  await button(page, 'Create backup store').click();
  await field(dialog, 'Name').fill('s3');
  await field(dialog, 'Bucket').fill(given('BUCKET'));
  await field(dialog, 'Endpoint').fill(given('ENDPOINT'));
  await field(dialog, 'Access key').fill(given('ACCESS_KEY'));
  await field(dialog, 'Secret key').fill(readFileSync(sharedFile('secret-key'), 'utf8'));
  await field(dialog, 'Encryption key').fill(randomBytes(32).toString('base64'));
  await field(dialog, 'I have saved this key outside the cluster').check();
  await reviewAndApply(page, 'Create');

  await finishDatabase(page, 'orders', 2);
  await savePassword(page, 'orders');
});
