import { Label } from '@patternfly/react-core';
import ServerIcon from '@patternfly/react-icons/dist/esm/icons/server-icon';
import { useTranslation } from 'react-i18next';
import { listNodes, type Node } from '../api';
import { useClusterChoice } from '../shared/ClusterChoice';
import { DataTable } from '../shared/DataTable';
import { matchesWords } from '../shared/filter';
import { NONE, useFormat } from '../shared/format';
import { keys } from '../shared/keys';
import { labelTexts } from '../shared/Labels';
import { PageHeader } from '../shared/PageHeader';
import { useApi, useStorageClasses } from '../shared/queries';
import { Empty, QueryState } from '../shared/QueryState';
import { Section } from '../shared/Section';
import { SearchBox, useUrlState } from '../shared/Toolbar';
import { Guard } from '../shell/Guard';

const labelsOf = (node: Node) => labelTexts(node.labels);
const lines = (texts: string[]) =>
  texts.map((text) => (
    <div key={text} className="upm-small">
      <code>{text}</code>
    </div>
  ));

function Nodes({ cluster }: { cluster: string }) {
  const { t } = useTranslation();
  const format = useFormat();
  const search = useUrlState().bind('q');
  // The stream has no events for nodes.
  const nodes = useApi(keys.clusters(cluster, 'nodes'), (signal) => listNodes({ path: { cluster }, signal }), {
    refetchInterval: 15_000,
  });
  const rows = nodes.data?.items.filter((node) => matchesWords(search.value, node.name, ...labelsOf(node))) ?? [];
  const status = ({ ready, schedulable }: Node) => (
    <div className="upm-row">
      <Label color={ready ? 'green' : 'red'}>{ready ? t('common.ready') : t('common.notReady')}</Label>
      {!schedulable && <Label color="orange">{t('nodes.cordoned')}</Label>}
    </div>
  );
  return (
    <Section title={t('nodes.nodes')}>
      <div className="upm-toolbar" role="search">
        <SearchBox {...search} label={t('nodes.search')} />
      </div>
      <QueryState
        query={nodes}
        isEmpty={() => rows.length === 0}
        empty={<Empty title={search.value ? t('common.noMatch') : t('nodes.none')} icon={ServerIcon} />}
      >
        {() => (
          <DataTable
            label={t('nodes.nodes')}
            rows={rows}
            rowKey={({ name }) => name}
            columns={[
              {
                title: t('common.name'),
                cell: (node) => (
                  <>
                    <div className="upm-nowrap">{node.name}</div>
                    <div className="upm-subtle upm-small upm-nowrap">
                      {node.kubeletVersion} · {node.architecture}
                    </div>
                  </>
                ),
              },
              { title: t('common.status'), cell: status },
              { title: t('nodes.zone'), cell: ({ zone }) => zone ?? NONE },
              { title: t('nodes.cpu'), kind: 'number', cell: ({ cpu }) => format.number(cpu) },
              { title: t('nodes.memory'), kind: 'number', cell: ({ memoryBytes }) => format.bytes(memoryBytes) },
              { title: t('create.units'), kind: 'number', cell: ({ units }) => units },
              { title: t('nodes.taints'), cell: ({ taints }) => (taints.length ? lines(taints) : NONE) },
              {
                title: t('nodes.labels'),
                cell: (node) => (
                  <details>
                    <summary className="upm-nowrap">{t('nodes.labelCount', { count: labelsOf(node).length })}</summary>
                    {lines(labelsOf(node))}
                  </details>
                ),
              },
            ]}
          />
        )}
      </QueryState>
    </Section>
  );
}

function StorageClasses({ cluster }: { cluster: string }) {
  const { t } = useTranslation();
  return (
    <Section title={t('nodes.storageClasses')}>
      <QueryState
        query={useStorageClasses(cluster)}
        empty={<Empty title={t('nodes.noClasses')}>{t('nodes.noClassesHelp')}</Empty>}
      >
        {({ items }) => (
          <DataTable
            label={t('nodes.storageClasses')}
            rows={items}
            rowKey={({ name }) => name}
            columns={[
              {
                title: t('common.name'),
                cell: ({ name, isDefault }) => (
                  <span className="upm-row">
                    {name}
                    {isDefault && (
                      <Label isCompact color="blue">
                        {t('nodes.default')}
                      </Label>
                    )}
                  </span>
                ),
              },
              { title: t('nodes.provisioner'), cell: ({ provisioner }) => provisioner },
              {
                title: t('nodes.expandable'),
                cell: ({ expandable }) => (expandable ? t('common.yes') : t('common.no')),
              },
              { title: t('nodes.reclaimPolicy'), cell: ({ reclaimPolicy }) => reclaimPolicy },
              { title: t('nodes.bindingMode'), cell: ({ bindingMode }) => bindingMode },
            ]}
          />
        )}
      </QueryState>
    </Section>
  );
}

export default function NodesPage() {
  const { t } = useTranslation();
  const { query, cluster, selector } = useClusterChoice();
  return (
    <QueryState query={query}>
      {() => (
        <Guard title={t('nav.nodes')} permission="readNodes" cluster={cluster} selector={selector}>
          <PageHeader title={t('nav.nodes')} description={t('nodes.description')} actions={selector} />
          <Nodes cluster={cluster} />
          <StorageClasses cluster={cluster} />
        </Guard>
      )}
    </QueryState>
  );
}
