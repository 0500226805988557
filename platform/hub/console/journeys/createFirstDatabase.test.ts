import { test } from 'vitest';
import { button, checkPage, see } from '../tests/browser';
import { awaitHealthy, beginDatabase, navigate, openConsole, openDatabase } from './journey';

// hack/upm/check-readme runs this after the README's commands. Its screenshots are meant for the README.
test('the wizard creates a database whose image the node lacks', async () => {
  const page = await openConsole();
  await beginDatabase(page, 'Redis', 'sessions', 1);
  await button(page, 'Skip to review').click();
  await button(page, 'Create database').click();
  await awaitHealthy(page, 'sessions', 1);

  await navigate(page, 'Databases');
  await see(page.getByRole('link', { name: 'sessions', exact: true }));
  await checkPage(page, 'databases');
  await openDatabase(page, 'orders');
  await awaitHealthy(page, 'orders', 3);
  await checkPage(page, 'summary');
});
