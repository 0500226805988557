import { test } from 'vitest';
import { button, field, row, see } from '../tests/browser';
import { awaitPlugin, openConsole, openPlugin, project } from './journey';

test('an upgrade of a plugin shows its impact first', async () => {
  const page = await openConsole();
  const dialog = page.getByRole('dialog');
  const plugin = await openPlugin(page, 'etcd');

  await button(plugin, 'Upgrade').click();
  await field(dialog, 'Plugin version').fill('1.1.0');
  await button(dialog, 'Review').click();
  await see(dialog.getByText(`UnitSet ${project}/registry`, { exact: true }));
  await see(row(dialog, 'default of snapshot-count').filter({ hasText: /10000.*20000/ }));
  await see(row(dialog, 'registry-0').getByText('Keeps running'));
  await button(dialog, 'Upgrade').click();

  await awaitPlugin(plugin, '1.1.0');
});
