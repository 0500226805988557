import { useTranslation } from 'react-i18next';
import { useAccess } from './access';
import { useClusterOptions, useFindUnreachable, useJoinedClusters } from './clusters';
import { SelectField } from './Field';
import { useClusters } from './queries';
import { Time } from './Time';
import { FilterSelect, useUrlState } from './Toolbar';

/** Returns the hub's own cluster, unless all of the user's roles are in others. */
export function useDefaultCluster(): string {
  const clusters = useJoinedClusters();
  const { can, projectsWith } = useAccess();
  const local = (clusters.find((cluster) => cluster.local) ?? clusters[0])?.name ?? '';
  const withRole = projectsWith('view').map(({ cluster }) => cluster);
  return can('view') || withRole.includes(local) ? local : (withRole[0] ?? local);
}

/** For a page about one cluster. Returns the cluster in the URL or the default, and a selector if there are several. */
export function useClusterChoice() {
  const { t } = useTranslation();
  const query = useClusters();
  const options = useClusterOptions();
  const fallback = useDefaultCluster();
  const { value, onChange } = useUrlState().bind('cluster');
  const cluster = value || fallback;
  const selector = options.length > 1 && (
    <div className="upm-toolbar">
      <label>
        {t('common.cluster')}
        <FilterSelect label={t('common.cluster')} options={options} value={cluster} onChange={onChange} />
      </label>
    </div>
  );
  return { query, cluster, selector };
}

/** Filters a list by the cluster in the URL. It is hidden while there is only one. */
export function ClusterFilter() {
  const { t } = useTranslation();
  const options = useClusterOptions();
  const choice = useUrlState().bind('cluster');
  return (
    (options.length > 1 || choice.value !== '') && (
      <FilterSelect {...choice} label={t('common.cluster')} all={t('common.allClusters')} options={options} />
    )
  );
}

/** Chooses the cluster in a form. It is hidden while there is only one. */
export function ClusterField(choice: { value: string; onChange: (cluster: string) => void }) {
  const { t } = useTranslation();
  const options = useClusterOptions();
  return options.length > 1 && <SelectField {...choice} name="cluster" label={t('common.cluster')} options={options} />;
}

/** Says how old a row is, if its cluster is unreachable. */
export function LastSeen({ cluster }: { cluster: string }) {
  const { t } = useTranslation();
  const since = useFindUnreachable()(cluster)?.since;
  return (
    since && (
      <div className="upm-subtle upm-small upm-nowrap">
        {t('cluster.lastSeen')} <Time value={since} />
      </div>
    )
  );
}
