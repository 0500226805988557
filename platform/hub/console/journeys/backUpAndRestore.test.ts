import { test } from 'vitest';
import { button, reviewAndApply, see } from '../tests/browser';
import { awaitHealthy, backupRow, openConsole, openDatabase, openTab } from './journey';

test("a manual backup of a plugin's engine is restored from its row", async () => {
  const page = await openConsole();
  await openDatabase(page, 'registry');
  await openTab(page, 'Backups');

  await button(page, 'Back up now').click();
  await reviewAndApply(page, 'Back up now');
  const backup = backupRow(page, 'manual');
  await see(backup.getByText('Succeeded'));

  await backup.getByRole('button', { name: 'Restore' }).click();
  await reviewAndApply(page, 'Restore');
  await awaitHealthy(page, 'registry-restored', 1);
});
