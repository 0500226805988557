import { test } from 'vitest';
import { button, field, see } from '../tests/browser';
import { awaitHealthy, given, openConsole, openDatabase, openTab, savePassword } from './journey';

test('a point-in-time restore takes the time in the zone of the user', async () => {
  const until = given('UNTIL');
  const page = await openConsole('Asia/Shanghai');
  const dialog = page.getByRole('dialog');
  await openDatabase(page, 'orders');
  await openTab(page, 'Backups');

  await button(page, 'Restore…').click();
  await dialog.getByText('A point in time', { exact: true }).click();
  // Swedish writes times as ISO 8601 does.
  await field(dialog, 'Date and time').fill(new Date(until).toLocaleString('sv', { timeZone: 'Asia/Shanghai' }));
  await button(dialog, 'Review').click();
  await see(dialog.getByText(`--until ${until}`));
  await button(dialog, 'Restore').click();

  await awaitHealthy(page, 'orders-restored', 1);
  await savePassword(page, 'orders-restored');
});
