import { listRecoveries, type Recovery } from '../../api';
import { keys } from '../../shared/keys';
import { useApi } from '../../shared/queries';
import { useDatabase } from '../context';
import { useEngineTranslation } from '../terms';

export const hasEnded = ({ phase }: Recovery) => phase === 'Succeeded' || phase === 'Failed';

/** The stream announces a recovery's calls but not its status, so a running one is polled. */
export function useRecoveries() {
  const { path } = useDatabase();
  return useApi(keys.unitSet(path, 'recoveries'), (signal) => listRecoveries({ path, signal }), {
    refetchInterval: ({ state }) => (state.data?.items.some((one) => one.deleting || !hasEnded(one)) ? 2000 : false),
  });
}

/** An engine that recovers directly has neither tables nor a temporary server, and so has texts of its own. */
export function useRecoveryTexts() {
  const { t } = useEngineTranslation();
  const isDirect = useRecoveries().data?.direct ?? false;
  return {
    isDirect,
    t: (key: string, values?: Record<string, unknown>) =>
      t(key, { ...values, context: isDirect ? 'direct' : undefined }),
  };
}
