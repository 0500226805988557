import { Button } from '@patternfly/react-core';
import SearchIcon from '@patternfly/react-icons/dist/esm/icons/search-icon';
import { keepPreviousData } from '@tanstack/react-query';
import { useTranslation } from 'react-i18next';
import { listCoverage } from '../api';
import { NoDatabases } from '../databases/CreateDatabaseButton';
import { UnreachableClusters } from '../databases/UnreachableClusters';
import { ClusterFilter } from '../shared/ClusterChoice';
import { buildFilter } from '../shared/filter';
import { keys } from '../shared/keys';
import { PageHeader } from '../shared/PageHeader';
import { useApi, useClusters, useProjects } from '../shared/queries';
import { Empty, QueryState } from '../shared/QueryState';
import { Section } from '../shared/Section';
import { FilterSelect, Pager, SearchBox, toOptions, useUrlState } from '../shared/Toolbar';
import { COVERAGE_STATES, CoverageTable } from './CoverageTable';

export default function CoveragePage() {
  const { t } = useTranslation('coverage');
  const { get, bind, clear } = useUrlState();
  const clusters = useClusters().data?.items ?? [];
  const projects =
    useProjects().data?.items.filter(({ cluster }) => !get('cluster') || cluster === get('cluster')) ?? [];
  const query = {
    filter: buildFilter(get('q'), { cluster: get('cluster'), project: get('project'), state: get('state') }),
    cursor: get('cursor') || undefined,
  };
  const list = useApi(keys.fleet('coverage', query), (signal) => listCoverage({ query, signal }), {
    placeholderData: keepPreviousData,
    // A backup becomes overdue without any change that the stream could announce.
    refetchInterval: 30_000,
  });
  const counts = list.data?.counts;
  const noMatch = (
    <Empty
      title={t('common.noMatch')}
      icon={SearchIcon}
      action={
        <Button variant="link" onClick={clear}>
          {t('common.clearFilters')}
        </Button>
      }
    />
  );
  return (
    <>
      <PageHeader title={t('nav.coverage')} description={t('coverage.description')} />
      <UnreachableClusters clusters={clusters} />
      <Section>
        <div className="upm-toolbar" role="search">
          <SearchBox {...bind('q')} label={t('coverage.search')} />
          <ClusterFilter />
          <FilterSelect
            {...bind('project')}
            label={t('common.project')}
            all={t('common.allProjects')}
            options={toOptions(projects.map(({ name }) => name))}
          />
          <FilterSelect
            {...bind('state')}
            label={t('coverage.coverage')}
            all={t('coverage.anyState')}
            options={COVERAGE_STATES.map((value) => ({
              value,
              label: t(`coverage.state.${value}`) + (counts ? ` (${counts[value]})` : ''),
            }))}
          />
        </div>
        <QueryState query={list} empty={(query.filter ?? query.cursor) ? noMatch : <NoDatabases />}>
          {({ items, total, nextCursor }) => (
            <>
              <CoverageTable rows={items} />
              <Pager nextCursor={nextCursor} summary={t('common.shown', { shown: items.length, total })} />
            </>
          )}
        </QueryState>
      </Section>
    </>
  );
}
