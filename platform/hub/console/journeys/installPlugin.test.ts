import { test } from 'vitest';
import { button, field, reviewAndApply } from '../tests/browser';
import { awaitPlugin, beginDatabase, finishDatabase, given, openConsole, openPlugin } from './journey';

test('a newly installed engine is offered by the wizard without a reload', async () => {
  const page = await openConsole();
  const dialog = page.getByRole('dialog');
  const plugin = await openPlugin(page, 'etcd');

  await button(page, 'Install plugin').click();
  await field(dialog, 'Plugin ID').fill('etcd');
  await field(dialog, 'Plugin version').fill('1.0.0');
  await field(dialog, 'Source').fill(given('SOURCE'));
  await button(dialog, 'Add image').click();
  await field(dialog, 'Engine version or series 1').fill(given('ENGINE_VERSION'));
  await field(dialog, 'Image 1').fill(`upm.local/etcd:${given('ENGINE_VERSION')}`);
  await reviewAndApply(page, 'Install plugin');
  await awaitPlugin(plugin, '1.0.0');

  await beginDatabase(page, 'etcd', 'registry', 1);
  await finishDatabase(page, 'registry', 1);
});
