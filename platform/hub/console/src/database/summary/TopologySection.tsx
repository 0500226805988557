import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import type { UnitStatus } from '../../api';
import { DataTable } from '../../shared/DataTable';
import { NONE } from '../../shared/format';
import { databasePath } from '../../shared/paths';
import { Section } from '../../shared/Section';
import { hasOneUnit, useDatabase } from '../context';
import { Readiness } from '../controls';
import { useRoleName } from '../roles';
import { TopologyDiagram } from './TopologyDiagram';
import { useLagText } from './useLagText';

export function TopologySection() {
  const { t } = useTranslation('database');
  const { path, detail } = useDatabase();
  const { units, topologies, proxy } = detail.status;
  const lagText = useLagText();
  const roleName = useRoleName();
  const rows = [...units, ...(proxy?.units ?? [])];
  const logsOf = (unit: UnitStatus) => {
    const owner = units.includes(unit) ? path : { ...path, name: proxy?.subject.name ?? '' };
    return `${databasePath(owner, 'logs')}?units=${encodeURIComponent(unit.name)}`;
  };
  return (
    <Section title={t('summary.topology')} description={topologies.map(({ message }) => message).join(' ')}>
      {units.length === 0 ? (
        <p className="upm-subtle">{t('unit.none')}</p>
      ) : (
        <>
          {!hasOneUnit(detail) && <TopologyDiagram />}
          <DataTable
            label={t('unit.units')}
            rows={rows}
            rowKey={(unit) => unit.name}
            columns={[
              { title: t('column.unit'), cell: (unit) => <span className="upm-nowrap">{unit.name}</span> },
              rows.some((unit) => unit.role) && {
                title: t('column.role'),
                cell: (unit) => <span className="upm-nowrap">{roleName(unit.role) || NONE}</span>,
              },
              {
                title: t('column.status'),
                cell: (unit) => <Readiness ready={unit.ready} text={unit.state === 'unknown' ? '' : unit.state} />,
              },
              rows.some((unit) => unit.lagSeconds !== undefined) && {
                title: t('column.lag'),
                kind: 'number',
                cell: (unit) => lagText(unit.lagSeconds),
              },
              { title: t('column.node'), cell: (unit) => <span className="upm-nowrap">{unit.node || NONE}</span> },
              { title: t('column.address'), cell: (unit) => unit.address || NONE },
              rows.some((unit) => unit.position) && {
                title: t('column.position'),
                cell: (unit) => <code className="upm-db-position">{unit.position || NONE}</code>,
              },
              { title: t('column.restarts'), kind: 'number', cell: (unit) => unit.restarts },
              {
                title: t('common.actions'),
                kind: 'actions',
                cell: (unit) => (
                  <Link to={logsOf(unit)} aria-label={t('logs.of', { unit: unit.name })}>
                    {t('tab.logs')}
                  </Link>
                ),
              },
            ]}
          />
        </>
      )}
    </Section>
  );
}
