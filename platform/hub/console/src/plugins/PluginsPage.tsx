import { Button, Label } from '@patternfly/react-core';
import PlugIcon from '@patternfly/react-icons/dist/esm/icons/plug-icon';
import PlusIcon from '@patternfly/react-icons/dist/esm/icons/plus-icon';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import type { Plugin } from '../api';
import { useAccess } from '../shared/access';
import { ActionButton } from '../shared/ActionButton';
import { useClusterChoice } from '../shared/ClusterChoice';
import { DataTable } from '../shared/DataTable';
import { Dialog } from '../shared/Dialog';
import { EngineName } from '../shared/EngineName';
import { NONE } from '../shared/format';
import { PageHeader } from '../shared/PageHeader';
import { usePlugins } from '../shared/queries';
import { Empty, QueryState } from '../shared/QueryState';
import { Facts, Section } from '../shared/Section';
import { Guard } from '../shell/Guard';
import { InstallDialog, RemoveDialog, RollbackDialog, UpgradeDialog } from './dialogs';
import { Message } from '../shared/Message';

const STATE_COLORS = { ready: 'green', working: 'blue', failed: 'red' } as const;

function VersionsDialog({ plugin, onClose }: { plugin: Plugin; onClose: () => void }) {
  const { t } = useTranslation();
  return (
    <Dialog
      title={t('plugins.versionsOf', { id: plugin.id })}
      size="large"
      onClose={onClose}
      footer={() => <Button onClick={onClose}>{t('common.close')}</Button>}
    >
      <Facts items={[[t('plugins.source'), plugin.source]]} />
      <DataTable
        label={t('plugins.versions')}
        rows={plugin.versions}
        rowKey={({ version, digest }) => version + digest}
        columns={[
          {
            title: t('common.version'),
            cell: ({ version, active }) => (
              <span className="upm-row">
                {version}
                {active && (
                  <Label isCompact color="green">
                    {t('plugins.active')}
                  </Label>
                )}
              </span>
            ),
          },
          { title: t('common.status'), cell: ({ phase }) => phase },
          { title: t('plugins.signedBy'), cell: ({ signedBy }) => signedBy ?? NONE },
          { title: t('plugins.tck'), cell: ({ tck }) => tck ?? NONE },
          { title: t('plugins.digest'), cell: ({ digest }) => <code className="upm-break upm-small">{digest}</code> },
          { title: t('nav.databases'), kind: 'number', cell: ({ unitSets }) => unitSets },
        ]}
      />
    </Dialog>
  );
}

const DIALOGS = {
  replace: InstallDialog,
  upgrade: UpgradeDialog,
  rollBack: RollbackDialog,
  remove: RemoveDialog,
  versions: VersionsDialog,
};

function Plugins({ cluster, selector }: Pick<ReturnType<typeof useClusterChoice>, 'cluster' | 'selector'>) {
  const { t } = useTranslation();
  const denied = useAccess(cluster).lacks('managePlugins');
  const plugins = usePlugins(cluster);
  const [installing, setInstalling] = useState(false);
  const [open, setOpen] = useState<{ dialog: keyof typeof DIALOGS; plugin: Plugin }>();
  const OpenDialog = open && DIALOGS[open.dialog];

  const status = ({ state, message }: Plugin) => (
    <>
      <Label color={STATE_COLORS[state]}>{t(`plugins.state.${state}`)}</Label>
      {state !== 'ready' && message && (
        <p className="upm-message upm-small">
          <Message text={message} />
        </p>
      )}
    </>
  );
  const actions = (plugin: Plugin) => {
    const button = (dialog: keyof typeof DIALOGS, label: string, reason: string | false = false) => (
      <ActionButton
        variant="link"
        size="sm"
        isDanger={dialog === 'remove'}
        disabledReason={reason}
        onClick={() => setOpen({ dialog, plugin })}
      >
        {label}
      </ActionButton>
    );
    if (plugin.bundled) return button('replace', t('plugins.upgrade'), denied);
    return (
      <>
        {button('versions', t('plugins.versions'))}
        {button(
          'rollBack',
          t('plugins.rollBack'),
          denied || (plugin.versions.every(({ active }) => active) && t('plugins.nothingCached')),
        )}
        {button('remove', t('common.remove'), denied)}
        {button('upgrade', t('plugins.upgrade'), denied)}
      </>
    );
  };
  return (
    <>
      <PageHeader
        title={t('nav.plugins')}
        description={t('plugins.description')}
        actions={
          <>
            {selector}
            <ActionButton icon={<PlusIcon />} disabledReason={denied} onClick={() => setInstalling(true)}>
              {t('plugins.install')}
            </ActionButton>
          </>
        }
      />
      <Section>
        <QueryState
          query={plugins}
          empty={
            <Empty title={t('plugins.none')} icon={PlugIcon}>
              {t('create.noEnginesHelp')}
            </Empty>
          }
        >
          {({ items }) => (
            <DataTable
              label={t('nav.plugins')}
              rows={items}
              rowKey={({ id }) => id}
              columns={[
                {
                  title: t('plugins.plugin'),
                  cell: ({ id, engine }) => (
                    <EngineName cluster={cluster} type={engine ?? id}>
                      {id}
                    </EngineName>
                  ),
                },
                {
                  title: t('common.version'),
                  cell: ({ version, desiredVersion }) => (
                    <span className="upm-nowrap">
                      {[...new Set([version, desiredVersion])].filter(Boolean).join(' → ') || NONE}
                    </span>
                  ),
                },
                { title: t('common.status'), cell: status },
                {
                  title: t('plugins.source'),
                  cell: ({ bundled, source }) =>
                    bundled ? (
                      <span className="upm-subtle">{t('plugins.bundled')}</span>
                    ) : (
                      <span className="upm-break">{source}</span>
                    ),
                },
                {
                  title: t('nav.databases'),
                  kind: 'number',
                  cell: ({ engine, unitSets }) =>
                    engine && unitSets ? (
                      <Link to={`/databases?${new URLSearchParams(selector ? { cluster, engine } : { engine })}`}>
                        {unitSets}
                      </Link>
                    ) : (
                      unitSets
                    ),
                },
                { title: t('common.actions'), kind: 'actions', cell: actions },
              ]}
            />
          )}
        </QueryState>
      </Section>
      {installing && <InstallDialog cluster={cluster} onClose={() => setInstalling(false)} />}
      {OpenDialog && <OpenDialog cluster={cluster} plugin={open.plugin} onClose={() => setOpen(undefined)} />}
    </>
  );
}

export default function PluginsPage() {
  const { t } = useTranslation();
  const { query, cluster, selector } = useClusterChoice();
  return (
    <QueryState query={query}>
      {() => (
        <Guard title={t('nav.plugins')} permission="readPlugins" cluster={cluster} selector={selector}>
          <Plugins cluster={cluster} selector={selector} />
        </Guard>
      )}
    </QueryState>
  );
}
