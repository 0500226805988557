import CheckCircleIcon from '@patternfly/react-icons/dist/esm/icons/check-circle-icon';
import { keepPreviousData } from '@tanstack/react-query';
import { useTranslation } from 'react-i18next';
import { Link, useSearchParams } from 'react-router';
import { listAudit, listProblems, type HealthCounts } from '../api';
import { CreateDatabaseButton, NoDatabases } from '../databases/CreateDatabaseButton';
import { UnreachableClusters } from '../databases/UnreachableClusters';
import { useAccess } from '../shared/access';
import { Alert } from '../shared/Alert';
import { useHasManyClusters } from '../shared/clusters';
import { HEALTH, HEALTHS } from '../shared/HealthLabel';
import { keys } from '../shared/keys';
import { PageHeader } from '../shared/PageHeader';
import { databasePath, projectPath } from '../shared/paths';
import { useApi, useAwaitingTickets, useProjects } from '../shared/queries';
import { Empty, QueryState } from '../shared/QueryState';
import { Section } from '../shared/Section';
import { Time } from '../shared/Time';
import { Pager } from '../shared/Toolbar';
import { TicketTable } from '../tickets/TicketTable';
import './overview.css';
import { ProblemRow } from './ProblemRow';
import { Message } from '../shared/Message';

const FEED_LENGTH = 6;

function Counts({ counts }: { counts: HealthCounts }) {
  const { t } = useTranslation();
  return (
    <ul className="upm-counts" aria-label={t('overview.counts')}>
      {HEALTHS.map((health) => {
        const { Icon } = HEALTH[health];
        return (
          <li key={health}>
            <Link
              className="upm-card upm-count"
              to={`/databases?health=${health}`}
              data-health={health}
              data-count={counts[health]}
            >
              <span>
                <Icon /> {t(`health.${health}`)}
              </span>
              <strong>{counts[health]}</strong>
            </Link>
          </li>
        );
      })}
    </ul>
  );
}

function AwaitingTickets() {
  const { t } = useTranslation();
  const { items = [], awaiting = 0 } = useAwaitingTickets().data ?? {};
  return (
    items.length > 0 && (
      <Section
        title={t('ticket.views.awaiting')}
        actions={<Link to="/tickets?view=awaiting">{t('projects.allDatabases', { total: awaiting })}</Link>}
      >
        <TicketTable rows={items} />
      </Section>
    )
  );
}

function LargestProjects() {
  const { t } = useTranslation();
  const manyClusters = useHasManyClusters();
  return (
    <Section title={t('nav.projects')} actions={<Link to="/projects">{t('common.allProjects')}</Link>}>
      <QueryState query={useProjects()}>
        {({ items }) => (
          <ul className="upm-feed">
            {items
              .toSorted((a, b) => b.unitSets - a.unitSets)
              .slice(0, FEED_LENGTH)
              .map(({ cluster, name, unitSets }) => (
                <li key={`${cluster}/${name}`}>
                  <Link to={projectPath(cluster, name)}>{manyClusters ? `${cluster} / ${name}` : name}</Link>
                  <span className="upm-subtle">{t('common.databaseCount', { count: unitSets })}</span>
                </li>
              ))}
          </ul>
        )}
      </QueryState>
    </Section>
  );
}

function RecentActivity() {
  const { t } = useTranslation();
  const audit = useApi(keys.audit('recent'), (signal) => listAudit({ query: { limit: FEED_LENGTH }, signal }));
  return (
    <Section title={t('overview.activity')} actions={<Link to="/audit">{t('nav.audit')}</Link>}>
      <QueryState query={audit}>
        {({ items }) => (
          <ul className="upm-feed">
            {items.map((entry) => (
              <li key={entry.sequence}>
                <span className="upm-break">
                  <strong>{entry.user}</strong> <Message text={entry.summary} />
                  {entry.outcome !== 'succeeded' && (
                    <span className="upm-subtle"> ({t(`audit.outcomes.${entry.outcome}`)})</span>
                  )}
                </span>
                <span className="upm-subtle">
                  <Time value={entry.time} />
                </span>
              </li>
            ))}
          </ul>
        )}
      </QueryState>
    </Section>
  );
}

export default function OverviewPage() {
  const { t } = useTranslation();
  const { can } = useAccess();
  const query = { cursor: useSearchParams()[0].get('cursor') ?? undefined, limit: 20 };
  const problems = useApi(keys.fleet('problems', query), (signal) => listProblems({ query, signal }), {
    placeholderData: keepPreviousData,
    // Health also changes when a grace period ends, which the stream may not announce.
    refetchInterval: 30_000,
  });
  return (
    <>
      <PageHeader
        title={t('nav.overview')}
        description={t('overview.description')}
        actions={<CreateDatabaseButton />}
      />
      <UnreachableClusters clusters={problems.data?.unreachableClusters ?? []} />
      <AwaitingTickets />
      <QueryState
        query={problems}
        isEmpty={({ counts }) => HEALTHS.every((health) => counts[health] === 0)}
        empty={
          <Section>
            <NoDatabases />
          </Section>
        }
      >
        {({ counts, items, total, nextCursor, withoutBackup }) => (
          <>
            <Counts counts={counts} />
            {withoutBackup > 0 && (
              <Alert
                variant="warning"
                isInline
                isPlain
                component="p"
                title={
                  <>
                    {t('overview.withoutBackup', { count: withoutBackup })}{' '}
                    <Link to="/coverage">{t('overview.showCoverage')}</Link>
                  </>
                }
              />
            )}
            <Section title={t('overview.problems')}>
              {total === 0 ? (
                <Empty title={t('overview.noProblems')} icon={CheckCircleIcon} status="success">
                  {t('overview.noProblemsHelp')}
                </Empty>
              ) : (
                <ul className="upm-problems">
                  {items.map((problem) => (
                    <ProblemRow key={databasePath(problem.unitSet)} problem={problem} />
                  ))}
                </ul>
              )}
              <Pager
                nextCursor={nextCursor}
                summary={total > items.length ? t('common.shown', { shown: items.length, total }) : undefined}
              />
            </Section>
            <div className="upm-grid">
              <LargestProjects />
              {can('readAudit') && <RecentActivity />}
            </div>
          </>
        )}
      </QueryState>
    </>
  );
}
