import { useTranslation } from 'react-i18next';
import type { Cluster } from '../api';
import { Alert } from '../shared/Alert';
import { useFormat } from '../shared/format';

export function UnreachableClusters({ clusters }: { clusters: Cluster[] }) {
  const { t } = useTranslation();
  const format = useFormat();
  return clusters
    .filter(({ reachable }) => !reachable)
    .map(({ name, since, message }) => (
      <Alert key={name} variant="danger" isInline component="p" title={t('databases.unreachable', { cluster: name })}>
        {since && <p>{t('databases.unreachableSince', { time: format.time(since) })}</p>}
        <p className="upm-message">{message}</p>
      </Alert>
    ));
}
