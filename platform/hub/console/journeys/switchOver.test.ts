import { test } from 'vitest';
import { button, row, see } from '../tests/browser';
import { awaitHealthy, openConsole, openDatabase } from './journey';

test('a switchover makes the standby the primary', async () => {
  const page = await openConsole();
  const dialog = page.getByRole('dialog');
  await openDatabase(page, 'orders');

  await button(page, 'Switch over').click();
  await button(dialog, 'Review').click();
  await see(dialog.getByText('from orders-0 to orders-1'));
  await button(dialog, 'Switch over').click();

  const units = page.getByRole('table', { name: 'Units' });
  await see(row(units, 'orders-1').getByText('Primary'));
  await see(row(units, 'orders-0').getByText('Standby'));
  await awaitHealthy(page, 'orders', 2);
});
