import { readFileSync } from 'node:fs';
import { test } from 'vitest';
import { button, field, openAs, password, reviewAndApply, see } from '../tests/browser';
import { link, navigate, project, sharedFile, STEP_TIMEOUT } from './journey';

test('a login link signs in, and a project adopts a namespace', async () => {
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

  await navigate(page, 'Projects');
  await button(page, 'Create project').first().click();
  await field(page.getByRole('dialog'), 'Name').fill(project);
  await reviewAndApply(page, 'Create');
  await see(link(page, project).or(page.getByRole('heading', { name: project })));
  await page.context().storageState({ path: sharedFile('session.json') });
});
