import { hashKey, type QueryClient, type QueryKey } from '@tanstack/react-query';

const PAUSE_MILLIS = 250;

/**
 * Returns a function that refetches the queries under a key. The first call acts at once. Calls during a refetch or
 * the pause after it are merged into one more, so that a busy cluster neither floods the hub nor starves the screen.
 */
export function createRefresher(client: QueryClient) {
  const running = new Map<string, { again: boolean }>();

  async function refresh(queryKey: QueryKey) {
    const hash = hashKey(queryKey);
    const current = running.get(hash);
    if (current) {
      current.again = true;
      return;
    }
    const run = { again: true };
    running.set(hash, run);
    while (run.again) {
      // A request that is already under way may have been answered before the change.
      run.again = client.isFetching({ queryKey }) > 0;
      await client.invalidateQueries({ queryKey }, { cancelRefetch: false });
      await new Promise((resume) => setTimeout(resume, PAUSE_MILLIS));
    }
    running.delete(hash);
  }

  return (queryKey: QueryKey) => void refresh(queryKey);
}
