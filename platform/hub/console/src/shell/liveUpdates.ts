import { useEffect, useState } from 'react';
import type { StreamEvent } from '../api';
import { keys, staleKeys } from '../shared/keys';
import { queryClient } from '../shared/queries';
import { createRefresher } from './refresher';

const RETRY_MILLIS = [500, 1000, 2000, 5000];

/** Keeps the queries up to date while the tab is visible. Returns false while the stream is lost. */
export function useLiveUpdates() {
  const [live, setLive] = useState(true);
  useEffect(() => {
    const refresh = createRefresher(queryClient);
    let source: EventSource | undefined;
    let retry: ReturnType<typeof setTimeout> | undefined;
    let failures = 0;

    function disconnect() {
      clearTimeout(retry);
      source?.close();
    }

    // Browsers allow only six HTTP/1.1 connections to a host, so hidden tabs must not hold one.
    function connectIfVisible() {
      disconnect();
      if (document.hidden) return;
      source = new EventSource('/api/v1/stream');
      source.addEventListener('change', (event: MessageEvent<string>) => {
        failures = 0;
        setLive(true);
        staleKeys((JSON.parse(event.data) as StreamEvent).key).forEach(refresh);
      });
      source.addEventListener('error', () => {
        // EventSource gives up for good after an HTTP error, and does not say whether the session has ended.
        disconnect();
        refresh(keys.session);
        // One failure is normal: proxies end long requests.
        if (failures > 0) setLive(false);
        if (failures >= RETRY_MILLIS.length) staleKeys('all').forEach(refresh);
        retry = setTimeout(connectIfVisible, RETRY_MILLIS[failures++] ?? RETRY_MILLIS.at(-1));
      });
    }

    connectIfVisible();
    document.addEventListener('visibilitychange', connectIfVisible);
    return () => {
      document.removeEventListener('visibilitychange', connectIfVisible);
      disconnect();
    };
  }, []);
  return live;
}
