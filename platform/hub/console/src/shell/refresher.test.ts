import { QueryClient, QueryObserver } from '@tanstack/react-query';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { createRefresher } from './refresher';

const REQUEST_MILLIS = 100;

/** Observes a query whose answer is the server's revision at the start of the request. */
function observe() {
  const client = new QueryClient();
  const server = { revision: 0, requests: 0 };
  const observer = new QueryObserver(client, {
    queryKey: ['list'],
    queryFn: () => {
      server.requests++;
      const { revision } = server;
      return new Promise<number>((answer) => setTimeout(() => answer(revision), REQUEST_MILLIS));
    },
  });
  observer.subscribe(() => {});
  const refresh = createRefresher(client);
  const change = () => {
    server.revision++;
    refresh(['list']);
  };
  return { server, change, shown: () => observer.getCurrentResult().data };
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('a change is fetched at once', async () => {
  const { change, shown } = observe();
  await vi.advanceTimersByTimeAsync(1000);
  change();
  await vi.advanceTimersByTimeAsync(REQUEST_MILLIS);
  expect(shown()).toBe(1);
});

test('a change during the first request is not lost', async () => {
  const { change, shown } = observe();
  await vi.advanceTimersByTimeAsync(REQUEST_MILLIS / 2);
  change();
  await vi.advanceTimersByTimeAsync(1000);
  expect(shown()).toBe(1);
});

test('a burst of changes causes few requests, shows progress, and ends with the last state', async () => {
  const { server, change, shown } = observe();
  for (let count = 0; count < 100; count++) {
    change();
    await vi.advanceTimersByTimeAsync(10);
  }
  expect(shown()).toBeGreaterThan(0);
  await vi.advanceTimersByTimeAsync(1000);
  expect(shown()).toBe(100);
  expect(server.requests).toBeLessThanOrEqual(5);
});
