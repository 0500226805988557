import { describe, expect, test } from 'vitest';
import type { Change } from '../api';
import { requestLabel, toJustificationFields } from './approval';
import { findObstacle } from './obstacle';
import { buildFilter, matchesWords } from './filter';
import { toList, toMap } from './form';
import { formatBytes, formatDuration, formatRelative } from './format';
import { keys, staleKeys } from './keys';
import { databasePath, safeNextPath } from './paths';
import { fieldMessages, toApiError } from './problem';
import { option, upmCommand } from './shellWords';

describe('formatting', () => {
  test.each([
    [0, '0 B'],
    [1023, '1023 B'],
    [1536, '1.5 KiB'],
    [250 * 2 ** 30, '250 GiB'],
  ])('%d bytes are %s', (bytes, text) => {
    expect(formatBytes(bytes)).toBe(text);
  });

  test.each([
    [420, '420 ms'],
    [1500, '1.5 sec'],
    [200_000, '3 min 20 sec'],
    [7_200_000, '2 hr'],
  ])('%d ms are %s', (millis, text) => {
    expect(formatDuration(millis, 'en')).toBe(text);
  });

  test('a relative time tolerates a clock that is a few seconds off', () => {
    expect(formatRelative(4000, 0, 'en')).toBe('now');
    expect(formatRelative(0, 330_000, 'en')).toBe('5 minutes ago');
    expect(formatRelative(0, 330_000, 'zh')).toBe('5分钟前');
    expect(formatRelative('unknown', 0, 'en')).toBe('unknown');
  });
});

describe('paths', () => {
  test('a login returns to the requested page', () => {
    expect(safeNextPath('/databases?health=down')).toBe('/databases?health=down');
  });

  test.each([
    null,
    'https://example.com',
    '//example.com',
    '/\\example.com',
    '/\t/example.com',
    '/login',
    '/api/v1/me',
  ])('a login does not return to %j', (next) => {
    expect(safeNextPath(next)).toBe('/');
  });

  test('names cannot add segments', () => {
    expect(databasePath({ cluster: 'local', project: 'a/b', name: 'c?d' }, 'logs')).toBe(
      '/databases/local/a%2Fb/c%3Fd/logs',
    );
  });
});

describe('input', () => {
  test('a filter has only the terms with a value', () => {
    expect(buildFilter(' orders ', { project: 'shop', health: '' })).toBe('project:shop orders');
    expect(buildFilter(' ', { project: '' })).toBeUndefined();
  });

  test('all words must occur, in any case', () => {
    expect(matchesWords(' Zone  A ', 'node-1', 'zone=a')).toBe(true);
    expect(matchesWords('zone b', 'node-1', 'zone=a')).toBe(false);
  });

  test('lists and maps ignore blanks', () => {
    expect(toList(' ann,bob\n ann，cy ')).toEqual(['ann', 'bob', 'cy']);
    expect(
      toMap([
        [' a ', ' 1 '],
        ['', ''],
      ]),
    ).toEqual({ a: '1' });
    expect(toMap([['', ' ']])).toBeUndefined();
  });
});

describe('problems', () => {
  const errors = [
    { field: 'backup.store', detail: 'a' },
    { field: 'backups', detail: 'b' },
    { field: 'grants[0]', detail: 'c' },
  ];

  test('a field gets the errors about itself and its parts', () => {
    expect(fieldMessages(errors, 'backup', 'grants')).toEqual(['a', 'c']);
  });

  test('a Problem keeps its reason and fields', () => {
    const error = toApiError({ type: 'urn:upm:problem:invalid', title: '', status: 422, detail: 'No.', errors });
    expect(error).toMatchObject({ reason: 'invalid', status: 422, message: 'No.', errors });
  });

  test("a proxy's error page counts as no answer", () => {
    expect(toApiError('<html>Bad Gateway</html>', 502)).toMatchObject({ reason: 'unreachable', status: 502 });
  });
});

describe('a planned change', () => {
  const change: Change = { state: 'planned', summary: '', command: '', warnings: [], mayLoseData: false, plan: [] };

  test('needs its confirmation, if it has one', () => {
    expect(findObstacle(change, '')).toBeUndefined();
    expect(findObstacle({ ...change, confirmation: 'orders' }, 'order')).toBe('change.typeToConfirm');
    expect(findObstacle({ ...change, confirmation: 'orders' }, ' orders ')).toBeUndefined();
  });

  test('cannot be applied if it is refused, or if another tool manages the object', () => {
    const refused = {
      kind: 'UnitSet',
      namespace: 'a',
      name: 'b',
      verb: 'CHANGE' as const,
      fields: [],
      problems: ['No.'],
      notes: [],
      units: [],
      files: [],
    };
    expect(findObstacle({ ...change, plan: [refused] }, '')).toBe('change.refused');
    expect(findObstacle({ ...change, managedBy: 'Flux' }, '')).toBe('change.managed');
  });
});

describe('a change that needs approval', () => {
  const needs = (approvals: number, emergencyAllowed: boolean) => ({
    requirements: [{ rule: 'production', approvals, approvedBy: [] }],
    emergencyAllowed,
    warnings: [],
  });
  const emergency = { reason: ' ', emergency: true };

  test('is an emergency only while that is allowed, and then needs a reason', () => {
    const change: Change = { state: 'planned', summary: '', command: '', warnings: [], mayLoseData: false, plan: [] };
    expect(findObstacle({ ...change, approval: needs(1, true) }, '', emergency)).toBe('approval.reasonMissing');
    expect(toJustificationFields(needs(1, true), emergency).emergency).toBe(true);
    expect(toJustificationFields(needs(1, false), emergency).emergency).toBeUndefined();
    expect(requestLabel(needs(1, false), emergency)).toBe('approval.request');
    expect(requestLabel(needs(0, false), emergency)).toBe('approval.schedule');
  });
});

test("a command keeps a user's text as one word", () => {
  expect(upmCommand('ticket', 'reject', 7, option('--digest', ' '), option('--comment', "it's $HOME; no"))).toBe(
    `upm ticket reject 7 --comment 'it'\\''s $HOME; no'`,
  );
});

describe('an event of the stream', () => {
  test('makes one database and the lists stale, but not another database', () => {
    const stale = staleKeys('unitsets/local/shop/orders');
    expect(stale).toContainEqual(keys.unitSet({ cluster: 'local', project: 'shop', name: 'orders' }));
    expect(stale).toContainEqual(keys.fleet());
    expect(stale).not.toContainEqual(['unitsets']);
  });

  test('of an unknown kind makes everything stale', () => {
    expect(staleKeys('invoices/7')).toEqual(staleKeys('all'));
  });
});
