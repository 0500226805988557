import { test } from 'vitest';
import { button, row, see } from '../tests/browser';
import { awaitHealthy, awaitPlugin, navigate, openConsole, openDatabase, openPlugin } from './journey';

test('a rollback returns to the previous version, and is audited', async () => {
  const page = await openConsole();
  const dialog = page.getByRole('dialog');
  const plugin = await openPlugin(page, 'etcd');

  await button(plugin, 'Roll back').click();
  await button(dialog, 'Review').click();
  await see(row(dialog, 'default of snapshot-count').filter({ hasText: /20000.*10000/ }));
  await button(dialog, 'Roll back').click();
  await awaitPlugin(plugin, '1.0.0');

  await openDatabase(page, 'registry');
  await awaitHealthy(page, 'registry', 1);
  await navigate(page, 'Audit log');
  await see(row(page, 'Roll plugin etcd back to 1.0.0.').getByText('Succeeded'));
});
