import { getUpgrades } from '../../api';
import { keys } from '../../shared/keys';
import { useApi } from '../../shared/queries';
import { useDatabase } from '../context';
import { isRunning } from './upgrades';

const POLL_MILLIS = 2000;

/** The stream doesn't announce the status of an Upgrade, so a running one is polled. */
export function useUpgrades() {
  const { path } = useDatabase();
  return useApi(keys.unitSet(path, 'upgrades'), (signal) => getUpgrades({ path, signal }), {
    refetchInterval: ({ state: { data } }) => (isRunning(data?.online) || isRunning(data?.rehearsal)) && POLL_MILLIS,
  });
}
