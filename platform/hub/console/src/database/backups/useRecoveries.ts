import { listRecoveries, type Recovery } from '../../api';
import { keys } from '../../shared/keys';
import { useApi } from '../../shared/queries';
import { useDatabase } from '../context';

export const hasEnded = ({ phase }: Recovery) => phase === 'Succeeded' || phase === 'Failed';

/** The stream announces a recovery's calls but not its status, so a running one is polled. */
export function useRecoveries() {
  const { path } = useDatabase();
  return useApi(keys.unitSet(path, 'recoveries'), (signal) => listRecoveries({ path, signal }), {
    refetchInterval: ({ state }) => (state.data?.items.some((one) => one.deleting || !hasEnded(one)) ? 2000 : false),
  });
}
