import { test } from 'vitest';
import { button, field, password, row, see } from '../tests/browser';
import { given, navigate, signInWithLink } from './journey';

test('the administrator adds a requester and an approver', async () => {
  const page = await signInWithLink();
  const dialog = page.getByRole('dialog');
  await navigate(page, 'Users & roles');
  await see(row(page, 'admin'));

  for (const name of [given('REQUESTER'), given('APPROVER')]) {
    const account = page.getByRole('row').filter({ has: page.getByText(name, { exact: true }) });
    const exists = (await account.count()) > 0;
    if (exists) {
      await button(account, 'Edit').click();
      await dialog.getByRole('checkbox', { name: 'Set a new password' }).check();
    } else {
      await button(page, 'Create user').click();
      await field(dialog, 'Username').fill(name);
    }
    await field(dialog, 'New password').fill(password);
    await field(dialog, 'Repeat the password').fill(password);
    await field(dialog, 'Groups').fill('administrators');
    await button(dialog, exists ? 'Save' : 'Create').click();
    await dialog.waitFor({ state: 'detached' });
    await see(account.getByText('administrators'));
  }
});
