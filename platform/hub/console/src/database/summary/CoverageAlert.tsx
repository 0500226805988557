import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { listCoverage } from '../../api';
import { Alert } from '../../shared/Alert';
import { buildFilter } from '../../shared/filter';
import { keys } from '../../shared/keys';
import { databasePath } from '../../shared/paths';
import { useApi } from '../../shared/queries';
import { useDatabase } from '../context';

/** A database without good backups is still healthy, so its problems don't mention that. */
export function CoverageAlert() {
  const { t } = useTranslation('coverage');
  const { path } = useDatabase();
  const { cluster, project, name } = path;
  const query = { filter: buildFilter('', { cluster, project, name, state: 'Unprotected,AtRisk' }) };
  const list = useApi(keys.unitSet(path, 'coverage'), (signal) => listCoverage({ query, signal }));
  const coverage = list.data?.items[0]?.coverage;
  if (!coverage) return null;
  const title = coverage.state === 'Unprotected' ? t('coverage.unprotectedTitle') : t('coverage.atRiskTitle');
  return (
    <Alert variant="warning" isInline component="p" title={title}>
      {coverage.findings.map(({ reason }) => t(`coverage.reason.${reason}`)).join(' ')}{' '}
      {coverage.findings.some(({ reason }) => reason !== 'UnitsWithoutBackup') && (
        <Link to={databasePath(path, 'backups')}>{t('coverage.fix')}</Link>
      )}
    </Alert>
  );
}
