import { Label, type LabelProps } from '@patternfly/react-core';
import BanIcon from '@patternfly/react-icons/dist/esm/icons/ban-icon';
import CheckCircleIcon from '@patternfly/react-icons/dist/esm/icons/check-circle-icon';
import ExclamationCircleIcon from '@patternfly/react-icons/dist/esm/icons/exclamation-circle-icon';
import MinusCircleIcon from '@patternfly/react-icons/dist/esm/icons/minus-circle-icon';
import QuestionCircleIcon from '@patternfly/react-icons/dist/esm/icons/question-circle-icon';
import TimesCircleIcon from '@patternfly/react-icons/dist/esm/icons/times-circle-icon';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import type { Coverage, CoverageRow, CoverageState } from '../api';
import { LastSeen } from '../shared/ClusterChoice';
import { useHasManyClusters } from '../shared/clusters';
import { DataTable } from '../shared/DataTable';
import { EngineName } from '../shared/EngineName';
import { NONE, useFormat } from '../shared/format';
import { databasePath } from '../shared/paths';
import { Time } from '../shared/Time';

/** Worst first. Each has its own icon, so that color is never the only sign. */
const STATES = {
  Unprotected: { color: 'red', Icon: TimesCircleIcon },
  AtRisk: { color: 'orange', Icon: ExclamationCircleIcon },
  Unknown: { color: 'yellow', Icon: QuestionCircleIcon },
  Unsupported: { color: 'yellow', Icon: BanIcon },
  Protected: { color: 'green', Icon: CheckCircleIcon },
  Exempt: { color: 'grey', Icon: MinusCircleIcon },
} satisfies Record<CoverageState, { color: LabelProps['color']; Icon: unknown }>;

export const COVERAGE_STATES = Object.keys(STATES) as CoverageState[];

const SUBTLE = 'upm-subtle upm-small';

const isRestorable = ({ lastBackup, window }: Coverage) => Boolean(lastBackup ?? window);

/** These sets have a tab Backups with something to see or to do. */
const hasBackupsTab = (coverage: Coverage) => coverage.state === 'Unprotected' || isRestorable(coverage);

export function CoverageTable({ rows }: { rows: CoverageRow[] }) {
  const { t } = useTranslation('coverage');
  const manyClusters = useHasManyClusters();
  return (
    <DataTable
      label={t('nav.coverage')}
      rows={rows}
      rowKey={databasePath}
      isMuted={(row) => row.stale}
      columns={[
        {
          title: t('common.name'),
          cell: (row) => (
            <>
              <Link
                className="upm-nowrap"
                to={hasBackupsTab(row.coverage) ? databasePath(row, 'backups') : databasePath(row)}
              >
                {row.name}
              </Link>
              <div className={SUBTLE}>{manyClusters ? `${row.cluster} / ${row.project}` : row.project}</div>
            </>
          ),
        },
        { title: t('common.engine'), cell: (row) => <EngineName cluster={row.cluster} type={row.engine} /> },
        { title: t('coverage.coverage'), cell: (row) => <State row={row} /> },
        {
          title: t('databases.lastBackup'),
          cell: ({ coverage }) =>
            coverage.state === 'Unprotected' ? t('coverage.never') : <Time value={coverage.lastBackup?.time} />,
        },
        { title: t('coverage.lastTestRestore'), cell: (row) => <TestRestore coverage={row.coverage} /> },
        { title: t('coverage.window'), cell: (row) => <Window coverage={row.coverage} /> },
        { title: t('coverage.gaps'), cell: (row) => <Gaps coverage={row.coverage} /> },
        { title: t('coverage.restoreTime'), cell: (row) => <RestoreTime coverage={row.coverage} /> },
      ]}
    />
  );
}

function State({ row: { coverage, stale, cluster } }: { row: CoverageRow }) {
  const { t } = useTranslation('coverage');
  const { color, Icon } = STATES[coverage.state];
  const text = t(`coverage.state.${coverage.state}`);
  return (
    <>
      <Label color={stale ? 'grey' : color} icon={<Icon />}>
        {stale ? t('health.stale', { health: text }) : text}
      </Label>
      {stale && <LastSeen cluster={cluster} />}
      {coverage.findings.map(({ reason, message }) => (
        <div key={reason} className={SUBTLE} title={message}>
          {t(`coverage.reason.${reason}`)}
        </div>
      ))}
    </>
  );
}

function TestRestore({ coverage }: { coverage: Coverage }) {
  const { t } = useTranslation('coverage');
  const test = coverage.lastTestRestore;
  if (!test) return isRestorable(coverage) ? t('coverage.never') : NONE;
  return (
    <>
      <Time value={test.time} />
      <div className={SUBTLE}>{test.passed ? t('coverage.passed') : t('coverage.failed')}</div>
    </>
  );
}

function Window({ coverage: { window } }: { coverage: Coverage }) {
  const { t } = useTranslation('coverage');
  if (!window) return NONE;
  const open = window.unknown ? t('coverage.unknown') : t('coverage.now');
  return (
    <>
      <Time value={window.from} /> – {window.until ? <Time value={window.until} /> : open}
    </>
  );
}

function Gaps({ coverage: { window } }: { coverage: Coverage }) {
  const format = useFormat();
  if (!window) return NONE;
  const periods = window.gaps.map(({ from, until }) => `${format.time(from)} – ${format.time(until)}`);
  return <span title={periods.join('\n') || undefined}>{window.gapCount}</span>;
}

function RestoreTime({ coverage }: { coverage: Coverage }) {
  const { t } = useTranslation('coverage');
  const format = useFormat();
  const measured = coverage.restoreTime;
  if (!isRestorable(coverage)) return NONE;
  if (!measured) return t('coverage.unknown');
  const duration = format.duration(Math.max(measured.seconds, 1) * 1000);
  return (
    <>
      <span className="upm-nowrap">{measured.lowerBound ? t('coverage.over', { duration }) : duration}</span>
      <div className={SUBTLE} title={format.time(measured.measured)}>
        {measured.source === 'Restore' ? t('coverage.byRestore') : t('coverage.byTestRestore')}
      </div>
    </>
  );
}
