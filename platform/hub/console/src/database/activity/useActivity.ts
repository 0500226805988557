import { getActivity } from '../../api';
import { keys } from '../../shared/keys';
import { useApi } from '../../shared/queries';
import { useDatabase } from '../context';

export function useActivity(unit: string, refetchInterval: number | false) {
  const { path } = useDatabase();
  return useApi(keys.telemetry(path, 'activity', unit), (signal) => getActivity({ path: { ...path, unit }, signal }), {
    refetchInterval,
    enabled: unit !== '',
  });
}
