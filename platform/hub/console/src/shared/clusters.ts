import { useTranslation } from 'react-i18next';
import type { Cluster } from '../api';
import { useClusters } from './queries';

/** Returns the clusters that can have databases. One that is registered, but has not joined yet, is left out. */
export const useJoinedClusters = () => useClusters().data?.items.filter(({ joined }) => joined !== false) ?? [];

export const useHasManyClusters = () => useJoinedClusters().length > 1;

/** Returns a function that finds a cluster by its name, if it is unreachable. */
export function useFindUnreachable(): (name?: string) => Cluster | undefined {
  const clusters = useJoinedClusters();
  return (name) => clusters.find((cluster) => cluster.name === name && !cluster.reachable);
}

/** Returns a function that says why nothing can be changed in a cluster, or false if it is reachable. */
export function useClusterDenial(): (name?: string) => string | false {
  const { t } = useTranslation();
  const findUnreachable = useFindUnreachable();
  return (name) => Boolean(findUnreachable(name)) && t('cluster.cannotChange', { cluster: name });
}

/** Returns the clusters as the options of a select. */
export function useClusterOptions() {
  const { t } = useTranslation();
  return useJoinedClusters().map(({ name, reachable }) => ({
    value: name,
    label: reachable ? name : t('cluster.unreachableOption', { cluster: name }),
  }));
}
