import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import type { Cluster } from '../api';
import { Alert } from '../shared/Alert';
import { useFormat } from '../shared/format';

/** More alerts than these would push the page's content out of sight. */
const MAX_ALERTS = 2;

export function UnreachableClusters({ clusters }: { clusters: Cluster[] }) {
  const { t } = useTranslation();
  const format = useFormat();
  const unreachable = clusters.filter(({ reachable, joined }) => !reachable && joined !== false);
  if (unreachable.length > MAX_ALERTS) {
    return (
      <Alert
        variant="danger"
        isInline
        component="p"
        title={t('cluster.manyUnreachable', { number: unreachable.length })}
      >
        <p className="upm-break">{unreachable.map(({ name }) => name).join(t('common.comma'))}</p>
        <Link to="/clusters?state=unreachable">{t('cluster.showCauses')}</Link>
      </Alert>
    );
  }
  return unreachable.map(({ name, since, message }) => (
    <Alert key={name} variant="danger" isInline component="p" title={t('databases.unreachable', { cluster: name })}>
      {since && <p>{t('databases.unreachableSince', { time: format.time(since) })}</p>}
      {message && <p className="upm-message">{t('cluster.cause', { message })}</p>}
    </Alert>
  ));
}
