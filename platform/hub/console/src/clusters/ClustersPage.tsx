import { Button, Label } from '@patternfly/react-core';
import PlusIcon from '@patternfly/react-icons/dist/esm/icons/plus-icon';
import SearchIcon from '@patternfly/react-icons/dist/esm/icons/search-icon';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import type { Cluster, JoinToken } from '../api';
import { useAccess } from '../shared/access';
import { ActionButton } from '../shared/ActionButton';
import { SameCommand } from '../shared/CommandLine';
import { DataTable } from '../shared/DataTable';
import { matchesWords } from '../shared/filter';
import { NONE } from '../shared/format';
import { LabelList, labelTexts } from '../shared/Labels';
import { PageHeader } from '../shared/PageHeader';
import { useClusters } from '../shared/queries';
import { Empty, QueryState } from '../shared/QueryState';
import { Section } from '../shared/Section';
import { upmCommand } from '../shared/shellWords';
import { Time, useNow } from '../shared/Time';
import { FilterSelect, SearchBox, useUrlState } from '../shared/Toolbar';
import { AddDialog, JoinDialog, LabelsDialog, RemoveDialog, TokenDialog } from './dialogs';
import { hasValidToken, STATE_COLORS, stateOf } from './state';

const DIALOGS = { labels: LabelsDialog, token: TokenDialog, remove: RemoveDialog };
type OpenDialog = { dialog: keyof typeof DIALOGS; cluster: Cluster };

function ClusterStatus({ cluster }: { cluster: Cluster }) {
  const { t } = useTranslation('clusters');
  const now = useNow();
  const state = stateOf(cluster, now);
  return (
    <>
      <Label color={STATE_COLORS[state]}>{t(`state.${state}`)}</Label>
      {state === 'unreachable' && cluster.message && (
        <p className="upm-message upm-small upm-wide-cell">{t('cluster.cause', { message: cluster.message })}</p>
      )}
      {hasValidToken(cluster, now) && (
        <p className="upm-subtle upm-small">
          {t('list.tokenExpires')} <Time value={cluster.tokenExpires} />
        </p>
      )}
    </>
  );
}

function ClusterTable({ rows, onOpen }: { rows: Cluster[]; onOpen: (open: OpenDialog) => void }) {
  const { t } = useTranslation('clusters');
  const canManage = useAccess().can('manageClusters');
  const actions = (cluster: Cluster) =>
    (['labels', 'token', 'remove'] as const).map((dialog) => (
      <ActionButton
        key={dialog}
        variant="link"
        size="sm"
        isDanger={dialog === 'remove'}
        disabledReason={cluster.local && dialog !== 'labels' && t('list.localHasNoLink')}
        onClick={() => onOpen({ dialog, cluster })}
      >
        {t(`${dialog}.button`)}
      </ActionButton>
    ));
  return (
    <DataTable
      label={t('nav.clusters')}
      rows={rows}
      rowKey={({ name }) => name}
      columns={[
        {
          title: t('common.name'),
          cell: ({ name, local }) => (
            <>
              <strong className="upm-nowrap">{name}</strong>
              {local && <div className="upm-subtle upm-small upm-nowrap">{t('list.local')}</div>}
            </>
          ),
        },
        { title: t('common.status'), cell: (cluster) => <ClusterStatus cluster={cluster} /> },
        { title: t('list.since'), cell: ({ since }) => <Time value={since} /> },
        { title: t('nodes.labels'), cell: ({ labels }) => <LabelList labels={labels} /> },
        {
          title: t('list.linkVersion'),
          cell: ({ linkVersion }) => <span className="upm-nowrap">{linkVersion || NONE}</span>,
        },
        {
          title: t('nav.databases'),
          kind: 'number',
          cell: ({ name, unitSets }) =>
            unitSets > 0 ? <Link to={`/databases?${new URLSearchParams({ cluster: name })}`}>{unitSets}</Link> : 0,
        },
        canManage && { title: t('common.actions'), kind: 'actions', cell: actions },
      ]}
    />
  );
}

export default function ClustersPage() {
  const { t } = useTranslation('clusters');
  const { get, bind, clear } = useUrlState();
  const { lacks } = useAccess();
  const now = useNow();
  const clusters = useClusters();
  const [adding, setAdding] = useState(false);
  const [open, setOpen] = useState<OpenDialog>();
  const [token, setToken] = useState<JoinToken>();
  const RowDialog = open && DIALOGS[open.dialog];
  const rows =
    clusters.data?.items.filter(
      (cluster) =>
        (!get('state') || stateOf(cluster, now) === get('state')) &&
        matchesWords(get('q'), cluster.name, ...labelTexts(cluster.labels)),
    ) ?? [];
  const clearFilters = (
    <Button variant="link" onClick={clear}>
      {t('common.clearFilters')}
    </Button>
  );
  return (
    <>
      <PageHeader
        title={t('nav.clusters')}
        description={t('list.description')}
        actions={
          <ActionButton icon={<PlusIcon />} disabledReason={lacks('manageClusters')} onClick={() => setAdding(true)}>
            {t('add.title')}
          </ActionButton>
        }
      />
      <Section>
        <div className="upm-toolbar" role="search">
          <SearchBox {...bind('q')} label={t('nodes.search')} />
          <FilterSelect
            {...bind('state')}
            label={t('common.status')}
            all={t('list.anyState')}
            options={Object.keys(STATE_COLORS).map((value) => ({ value, label: t(`state.${value}`) }))}
          />
        </div>
        <QueryState
          query={clusters}
          isEmpty={() => rows.length === 0}
          empty={<Empty title={t('common.noMatch')} icon={SearchIcon} action={clearFilters} />}
        >
          {() => <ClusterTable rows={rows} onOpen={setOpen} />}
        </QueryState>
      </Section>
      <SameCommand command={upmCommand('cluster', 'list')} />
      {adding && <AddDialog onToken={setToken} onClose={() => setAdding(false)} />}
      {RowDialog && <RowDialog cluster={open.cluster} onToken={setToken} onClose={() => setOpen(undefined)} />}
      {token && <JoinDialog token={token} onClose={() => setToken(undefined)} />}
    </>
  );
}
