import { getClone } from '../../api';
import { keys, type UnitSetRef } from '../../shared/keys';
import { useApi } from '../../shared/queries';
import { pollInterval } from './clones';

/** Returns the path of the clone that has a UnitSet's name. */
export const clonePath = ({ cluster, project, name }: UnitSetRef) => ({ cluster, project, id: name });

export function useClone(ref: UnitSetRef, { enabled }: { enabled: boolean }) {
  const query = useApi(keys.unitSet(ref, 'clone'), (signal) => getClone({ path: clonePath(ref), signal }), {
    enabled,
    refetchInterval: ({ state }) =>
      state.data !== undefined && state.error?.status !== 404 && pollInterval([state.data]),
  });
  return enabled && query.error?.status !== 404 ? query.data : undefined;
}
