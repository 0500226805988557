import { Button } from '@patternfly/react-core';
import SearchIcon from '@patternfly/react-icons/dist/esm/icons/search-icon';
import { keepPreviousData } from '@tanstack/react-query';
import { useTranslation } from 'react-i18next';
import { listUnitSets } from '../api';
import { ClusterFilter, useClusterChoice } from '../shared/ClusterChoice';
import { buildFilter } from '../shared/filter';
import { HEALTHS } from '../shared/HealthLabel';
import { keys } from '../shared/keys';
import { PageHeader } from '../shared/PageHeader';
import { useApi, useClusters, useEngines, useProjects } from '../shared/queries';
import { Empty, QueryState } from '../shared/QueryState';
import { Section } from '../shared/Section';
import { FilterSelect, Pager, SearchBox, toOptions, useUrlState } from '../shared/Toolbar';
import { CreateDatabaseButton, NoDatabases } from './CreateDatabaseButton';
import { DatabaseTable } from './DatabaseTable';
import { UnreachableClusters } from './UnreachableClusters';

export default function DatabasesPage() {
  const { t } = useTranslation();
  const { get, bind, clear } = useUrlState();
  const clusters = useClusters().data?.items ?? [];
  const projects =
    useProjects().data?.items.filter(({ cluster }) => !get('cluster') || cluster === get('cluster')) ?? [];
  const engines = useEngines(useClusterChoice().cluster).data?.items ?? [];
  const query = {
    filter: buildFilter(get('q'), {
      cluster: get('cluster'),
      project: get('project'),
      engine: get('engine'),
      health: get('health'),
    }),
    sort: get('sort') || 'health',
    cursor: get('cursor') || undefined,
  };
  const list = useApi(keys.fleet('unitsets', query), (signal) => listUnitSets({ query, signal }), {
    placeholderData: keepPreviousData,
    // Health also changes when a grace period ends, which the stream may not announce.
    refetchInterval: 30_000,
  });
  // Other clusters may have engines that the default one lacks.
  const engineTypes = [...engines.map(({ type }) => type), ...(list.data?.items.map(({ engine }) => engine) ?? [])];
  const engineOptions = [...new Set(engineTypes)].map((value) => ({
    value,
    label: engines.find(({ type }) => type === value)?.displayName ?? value,
  }));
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
      <PageHeader
        title={t('nav.databases')}
        description={t('databases.description')}
        actions={<CreateDatabaseButton />}
      />
      <UnreachableClusters clusters={clusters} />
      <Section>
        <div className="upm-toolbar" role="search">
          <SearchBox {...bind('q')} label={t('databases.search')} />
          <ClusterFilter />
          <FilterSelect
            {...bind('project')}
            label={t('common.project')}
            all={t('common.allProjects')}
            options={toOptions(projects.map(({ name }) => name))}
          />
          <FilterSelect
            {...bind('engine')}
            label={t('common.engine')}
            all={t('databases.allEngines')}
            options={engineOptions}
          />
          <FilterSelect
            {...bind('health')}
            label={t('databases.health')}
            all={t('databases.anyHealth')}
            options={HEALTHS.map((value) => ({ value, label: t(`health.${value}`) }))}
          />
        </div>
        <QueryState query={list} empty={(query.filter ?? query.cursor) ? noMatch : <NoDatabases />}>
          {({ items, total, nextCursor }) => (
            <>
              <DatabaseTable rows={items} sort={query.sort} onSort={bind('sort').onChange} />
              <Pager nextCursor={nextCursor} summary={t('common.shown', { shown: items.length, total })} />
            </>
          )}
        </QueryState>
      </Section>
    </>
  );
}
