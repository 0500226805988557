import { Button } from '@patternfly/react-core';
import ClipboardCheckIcon from '@patternfly/react-icons/dist/esm/icons/clipboard-check-icon';
import PlusIcon from '@patternfly/react-icons/dist/esm/icons/plus-icon';
import SearchIcon from '@patternfly/react-icons/dist/esm/icons/search-icon';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useSearchParams } from 'react-router';
import { ClusterFilter } from '../shared/ClusterChoice';
import { SameCommand } from '../shared/CommandLine';
import { optional } from '../shared/form';
import { LinkButton } from '../shared/LinkButton';
import { PageHeader } from '../shared/PageHeader';
import { useAwaitingTickets, useProjects, useTickets } from '../shared/queries';
import { Empty, Loading, QueryState } from '../shared/QueryState';
import { Section } from '../shared/Section';
import { option, upmCommand } from '../shared/shellWords';
import { FilterSelect, Pager, SearchBox, toOptions, useUrlState } from '../shared/Toolbar';
import { TicketTable } from './TicketTable';

const VIEWS = ['awaiting', 'mine', 'open', 'all'] as const;
type View = (typeof VIEWS)[number];

function ViewTabs({ current, awaiting }: { current: View; awaiting: number }) {
  const { t } = useTranslation('tickets');
  const [params] = useSearchParams();
  const filters = [...params].filter(([name]) => name !== 'view' && name !== 'cursor');
  return (
    <nav className="upm-tabs" aria-label={t('list.views')}>
      {VIEWS.map((view) => (
        <Link
          key={view}
          to={`?${new URLSearchParams([['view', view], ...filters])}`}
          aria-current={view === current ? 'page' : undefined}
        >
          {t(`ticket.views.${view}`)}
          {view === 'awaiting' && awaiting > 0 && ` (${awaiting})`}
        </Link>
      ))}
    </nav>
  );
}

function TicketList({ awaiting }: { awaiting: number }) {
  const { t } = useTranslation('tickets');
  const { get, bind } = useUrlState();
  const [, setParams] = useSearchParams();
  // The page must not switch to another view when a ticket arrives.
  const [defaultView] = useState<View>(awaiting > 0 ? 'awaiting' : 'all');
  const view = VIEWS.find((name) => name === get('view')) ?? defaultView;
  const projects = useProjects().data?.items ?? [];
  const filters = {
    cluster: optional(get('cluster')),
    project: optional(get('project')),
    name: optional(get('name')),
    filter: optional(get('q')),
  };
  const tickets = useTickets({ view, ...filters, cursor: optional(get('cursor')), limit: 25 });
  const clearFilters = (
    <Button variant="link" onClick={() => setParams({ view })}>
      {t('common.clearFilters')}
    </Button>
  );
  const empty = Object.values(filters).some(Boolean) ? (
    <Empty title={t('common.noMatch')} icon={SearchIcon} action={clearFilters} />
  ) : (
    <Empty title={t(`list.none.${view}`)} icon={ClipboardCheckIcon}>
      {t('list.noneHelp')}
    </Empty>
  );
  return (
    <>
      <ViewTabs current={view} awaiting={awaiting} />
      <Section>
        <div className="upm-toolbar" role="search">
          <SearchBox {...bind('q')} label={t('list.search')} />
          <ClusterFilter />
          <FilterSelect
            {...bind('project')}
            label={t('common.project')}
            all={t('common.allProjects')}
            options={toOptions(projects.map(({ name }) => name))}
          />
          {filters.name && (
            <FilterSelect {...bind('name')} label={t('list.database')} all={t('list.allDatabases')} options={[]} />
          )}
        </div>
        <QueryState query={tickets} empty={empty}>
          {({ items, nextCursor }) => (
            <>
              <TicketTable rows={items} />
              <Pager nextCursor={nextCursor} />
            </>
          )}
        </QueryState>
      </Section>
      <SameCommand
        command={upmCommand(
          'ticket',
          'list',
          option('--view', view),
          Object.entries(filters).map(([name, value]) => option(`--${name}`, value)),
        )}
      />
    </>
  );
}

export default function TicketsPage() {
  const { t } = useTranslation('tickets');
  const { data, isFetched } = useAwaitingTickets();
  return (
    <>
      <PageHeader
        title={t('nav.tickets')}
        description={t('list.description')}
        actions={
          <LinkButton to="/tickets/new" icon={<PlusIcon />}>
            {t('new.title')}
          </LinkButton>
        }
      />
      {isFetched ? <TicketList awaiting={data?.awaiting ?? 0} /> : <Loading />}
    </>
  );
}
