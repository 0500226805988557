import { test } from 'vitest';
import { button, field, reviewAndApply, see } from '../tests/browser';
import { link, navigate, project, sharedFile, signInWithLink } from './journey';

test('a login link signs in, and a project adopts a namespace', async () => {
  const page = await signInWithLink();
  await navigate(page, 'Projects');
  await button(page, 'Create project').first().click();
  await field(page.getByRole('dialog'), 'Name').fill(project);
  await reviewAndApply(page, 'Create');
  await see(link(page, project).or(page.getByRole('heading', { name: project })));
  await page.context().storageState({ path: sharedFile('session.json') });
});
