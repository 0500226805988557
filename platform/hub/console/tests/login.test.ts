import { expect, test } from 'vitest';
import { api, button, checkPage, field, hubUrl, openAs, password, see, uniqueName } from './browser';

test('a login returns to the requested page, and signing out ends the session', async () => {
  const page = await openAs(null, '/databases?project=shop');
  await field(page, 'Username').fill('vera');
  await checkPage(page, 'login');
  await field(page, 'Password').fill('not the password');
  await page.keyboard.press('Enter');
  await see(page.getByRole('alert'));
  await checkPage(page, 'login-refused');
  await field(page, 'Password').fill(password);
  await page.keyboard.press('Enter');
  await page.waitForURL('/databases?project=shop');

  await button(page, 'Sign out').click();
  await page.waitForURL('/login');
  await page.goto('/projects');
  await page.waitForURL('/login?next=%2Fprojects');
});

test('a session that is ended elsewhere leads to the login page', async () => {
  const name = uniqueName('leaver');
  await api('admin', 'POST', '/users', { name, password });
  const page = await openAs(null, '/login?next=//example.com');
  await field(page, 'Username').fill(name);
  await field(page, 'Password').fill(password);
  await button(page, 'Sign in').click();
  await page.waitForURL(`${hubUrl}/`);
  await see(page.getByText('You have no role yet'));
  await api('admin', 'DELETE', `/users/${name}`);
  await page.waitForURL('/login');
});

test('a link that is not valid says how to get a new one', async () => {
  const page = await openAs(null, '/login#token=used-up');
  await see(page.getByRole('heading', { name: 'This link did not sign you in' }));
  await checkPage(page, 'login-link-refused');
  await page.getByRole('link', { name: 'Sign in with a password' }).click();
  await see(field(page, 'Username'));
});

// The recorded cluster's admin already has a password, so the first answer is staged.
test('the first link asks for a password, and then leaves no token in the URL', async () => {
  const requests: unknown[] = [];
  const page = await openAs(null, '/login#token=first', {
    before: (page) =>
      page.route('**/session/link', async (route) => {
        if (requests.push(route.request().postDataJSON()) === 1) {
          const errors = [{ field: 'password', detail: 'Choose one.' }];
          return route.fulfill({
            status: 422,
            json: { type: 'urn:upm:problem:invalid', status: 422, detail: '', errors },
          });
        }
        const response = await route.fetch({ url: `${hubUrl}/api/v1/session`, postData: { name: 'admin', password } });
        return route.fulfill({ response });
      }),
  });
  await field(page, 'New password').fill('a long new password');
  await field(page, 'Repeat the password').fill('a long old');
  await checkPage(page, 'login-first');
  await page.keyboard.press('Enter');
  await field(page, 'Repeat the password').fill('a long new password');
  await page.keyboard.press('Enter');
  await see(page.getByRole('heading', { name: 'Overview' }));
  expect(requests).toEqual([{ token: 'first' }, { token: 'first', password: 'a long new password' }]);
  expect(page.url()).toBe(`${hubUrl}/`);
});

test('an OIDC provider gets a button, and its failure is explained', async () => {
  const page = await openAs(null, '/login?error=disabled&next=/audit', {
    before: (page) =>
      page.route('**/api/v1/session', (route) => route.fulfill({ json: { oidcProvider: 'Example SSO' } })),
  });
  await see(page.getByText('Your account is disabled.'));
  expect(await page.getByRole('link', { name: 'Sign in with Example SSO' }).getAttribute('href')).toBe(
    '/api/v1/session/oidc?next=%2Faudit',
  );
  await checkPage(page, 'login-oidc');
});
