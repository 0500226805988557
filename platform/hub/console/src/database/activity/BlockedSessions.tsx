import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { Alert } from '../../shared/Alert';
import { databasePath } from '../../shared/paths';
import { useDatabase } from '../context';
import { useActivity } from './useActivity';

const REFRESH_MILLIS = 30_000;

/** A database whose sessions wait for a lock is still Ready, so its status doesn't mention them. */
export function BlockedSessions() {
  const { t } = useTranslation('database');
  const { path, detail } = useDatabase();
  const { data } = useActivity(detail.row.stale ? '' : (detail.row.primary ?? ''), REFRESH_MILLIS);
  const number = data?.tables.flatMap(({ rows }) => rows).filter(({ blockedBy }) => blockedBy.length > 0).length;
  if (!number) return null;
  return (
    <Alert variant="warning" isInline component="p" title={t('activity.blocked', { number })}>
      <Link to={databasePath(path, 'activity')}>{t('activity.show')}</Link>
    </Alert>
  );
}
