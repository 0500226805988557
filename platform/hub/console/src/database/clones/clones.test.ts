import { expect, test } from 'vitest';
import type { Clone } from '../../api';
import { MAX_SCRIPT_LENGTH, obstacleOf, pollInterval, readScript } from './clones';

const clone = (phase: Clone['phase'], deleting = false) => ({ phase, deleting }) as Clone;

test('a clone is polled faster while it changes', () => {
  expect(pollInterval([clone('Ready'), clone('Refreshing')])).toBeLessThan(pollInterval([clone('Ready')]));
  expect(pollInterval([clone('Ready', true)])).toBe(pollInterval([clone('Creating')]));
});

test('a copy blocks only a refresh, and an expired clone can only be deleted', () => {
  const allowed = (one: Clone) =>
    (['refresh', 'expiry', 'delete'] as const).filter((change) => !obstacleOf(one, change));
  expect(allowed(clone('Failed'))).toEqual(['refresh', 'expiry', 'delete']);
  expect(allowed(clone('Refreshing'))).toEqual(['expiry', 'delete']);
  expect(allowed(clone('Expired'))).toEqual(['delete']);
  expect(allowed(clone('Ready', true))).toEqual([]);
});

test('a script is read as UTF-8 without its byte order mark, or refused', async () => {
  const read = (...parts: BlobPart[]) => readScript(new Blob(parts));
  expect(await read("\uFEFFUPDATE t SET name = '张三';")).toEqual({ script: "UPDATE t SET name = '张三';" });
  expect(await read(new Uint8Array([0xd5, 0xc5, 0xc8, 0xfd]))).toEqual({ error: 'clones.fileUnreadable' });
  expect(await read('U\0P\0')).toEqual({ error: 'clones.fileUnreadable' });
  expect(await read(' \n')).toEqual({ error: 'clones.fileEmpty' });
  expect(await read('x'.repeat(4 * MAX_SCRIPT_LENGTH))).toEqual({ error: 'clones.scriptTooLong' });
});
