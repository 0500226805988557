import { expect, test } from 'vitest';
import { differences } from './differences';
import { mergeValues } from './merge';
import { splitAtTimes } from './format';

test('a conflict lists each changed field, and only the changed lines of a text', () => {
  const before = { labels: { env: 'test', team: 'a' }, source: 'one\ntwo', groups: ['dba'] };
  const after = { labels: { env: 'prod', team: 'a' }, source: 'one\nthree' };
  expect(differences(before, after)).toEqual([
    { path: 'labels.env', before: 'test', after: 'prod' },
    { path: 'source', before: 'two', after: 'three' },
    { path: 'groups', before: '["dba"]', after: '' },
  ]);
});

test('a conflict shows no digest of a replaced secret', () => {
  const changes = differences({ urlVersion: 'a1b2c3' }, { urlVersion: 'd4e5f6', keyVersion: '0a0b0c' });
  expect(changes.map(({ path }) => path)).toEqual(['url', 'secret']);
  expect(JSON.stringify(changes)).not.toMatch(/a1b2c3|d4e5f6|0a0b0c/);
});

test("a merge keeps what the user has typed, and takes the colleague's other fields", () => {
  const before = { name: 'Bob', disabled: false };
  expect(mergeValues(before, { ...before, name: 'Robert' }, { name: 'Bobby', disabled: true })).toEqual({
    name: 'Robert',
    disabled: true,
  });
});

test('a merge combines changes inside of one field', () => {
  const grant = (...privileges: string[]) => [{ database: 'shop', privileges }];
  const base = {
    labels: [
      ['env', 'test'],
      ['tier', '1'],
    ],
    grants: grant('SELECT', 'DELETE'),
    options: { roles: 'a', createdb: false },
    members: 'bob, kim',
    source: 'title: a\nname: b\nabout: c',
  };
  const mine = {
    labels: [
      ['env', 'test'],
      ['tier', '2'],
      ['team', 'x'],
    ],
    grants: grant('SELECT', 'DELETE', 'INSERT'),
    options: { roles: 'a', createdb: true },
    members: 'bob, kim, ann',
    source: 'title: a\nname: b\nabout: mine',
  };
  const theirs = {
    labels: [
      ['env', 'prod'],
      ['tier', '3'],
      ['zone', 'z'],
    ],
    grants: grant('SELECT'),
    options: { roles: '', createdb: false },
    members: 'kim',
    source: 'title: theirs\nname: b\nabout: c',
  };

  expect(mergeValues(base, mine, theirs, ['members'])).toEqual({
    labels: [
      ['env', 'prod'],
      ['tier', '2'],
      ['team', 'x'],
      ['zone', 'z'],
    ],
    grants: grant('SELECT', 'INSERT'),
    options: { roles: '', createdb: true },
    members: 'kim, ann',
    source: 'title: theirs\nname: b\nabout: mine',
  });
});

test('the times of a message are found, except in commands and names', () => {
  const time = '2027-01-08T10:00:00Z';
  expect(splitAtTimes(`It ends at ${time}.`)).toEqual(['It ends at ', time, '.']);
  for (const text of [`upm restore --until ${time}`, `until: "${time}"`, `shop/${time}/manifest`])
    expect(splitAtTimes(text)).toEqual([text]);
});
