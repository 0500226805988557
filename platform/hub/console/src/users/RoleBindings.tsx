import { Button, Label } from '@patternfly/react-core';
import PlusIcon from '@patternfly/react-icons/dist/esm/icons/plus-icon';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { listRoleBindings, revokeRole, type RoleBinding } from '../api';
import { UnreachableClusters } from '../databases/UnreachableClusters';
import { useAccess } from '../shared/access';
import { ActionButton } from '../shared/ActionButton';
import { ChangeDialog } from '../shared/ChangeDialog';
import { ClusterFilter } from '../shared/ClusterChoice';
import { useClusterDenial, useJoinedClusters } from '../shared/clusters';
import { DataTable } from '../shared/DataTable';
import { matchesWords } from '../shared/filter';
import { keys } from '../shared/keys';
import { useApi } from '../shared/queries';
import { Empty, QueryState } from '../shared/QueryState';
import { Facts, Section } from '../shared/Section';
import { FilterSelect, SearchBox, toOptions, useUrlState } from '../shared/Toolbar';
import { GrantRoleDialog } from './GrantRoleDialog';
import { ROLES } from './roles';
import { NONE } from '../shared/format';

export function RoleBindings() {
  const { t } = useTranslation();
  const { get, bind } = useUrlState();
  const { projectsWith } = useAccess();
  const clusters = useJoinedClusters();
  const clusterDenial = useClusterDenial();
  const bindings = useApi(keys.users('role-bindings'), (signal) => listRoleBindings({ signal }));
  const [granting, setGranting] = useState(false);
  const [revoking, setRevoking] = useState<RoleBinding>();
  // A role in the whole cluster applies to every project.
  const rows =
    bindings.data?.items.filter(
      ({ cluster, project, subject, role }) =>
        (!get('cluster') || cluster === get('cluster')) &&
        (!get('project') || !project || project === get('project')) &&
        matchesWords(get('q'), subject, role, t(`roles.${role}`)),
    ) ?? [];
  return (
    <>
      <UnreachableClusters clusters={clusters} />
      <Section>
        <div className="upm-toolbar">
          <SearchBox {...bind('q')} label={t('roles.search')} />
          <ClusterFilter />
          <FilterSelect
            {...bind('project')}
            label={t('common.project')}
            all={t('common.allProjects')}
            options={toOptions(projectsWith('grantRoles').map(({ name }) => name))}
          />
          <Button icon={<PlusIcon />} onClick={() => setGranting(true)}>
            {t('roles.grant')}
          </Button>
        </div>
        <QueryState query={bindings} isEmpty={() => rows.length === 0} empty={<Empty title={t('common.noMatch')} />}>
          {() => (
            <DataTable
              label={t('users.tabs.roles')}
              rows={rows}
              rowKey={({ cluster, id, subjectKind, subject }) => `${cluster}/${id}/${subjectKind}/${subject}`}
              columns={[
                { title: t('common.name'), cell: ({ subject }) => <strong>{subject}</strong> },
                { title: t('roles.kind'), cell: ({ subjectKind }) => t(`roles.kinds.${subjectKind}`) },
                {
                  title: t('roles.appliesTo'),
                  cell: ({ accounts: count }) =>
                    count === 0 ? (
                      <Label color="orange">{t('roles.noAccount')}</Label>
                    ) : count === undefined ? (
                      NONE
                    ) : (
                      t('roles.accounts', { count })
                    ),
                },
                { title: t('roles.role'), cell: ({ role }) => t(`roles.${role}`) },
                clusters.length > 1 && { title: t('common.cluster'), cell: ({ cluster }) => cluster },
                { title: t('common.project'), cell: ({ project }) => project ?? t('common.allProjects') },
                {
                  title: t('common.actions'),
                  kind: 'actions',
                  cell: (binding) => (
                    <ActionButton
                      variant="link"
                      size="sm"
                      isDanger
                      disabledReason={clusterDenial(binding.cluster) || (!binding.removable && t('roles.notRemovable'))}
                      onClick={() => setRevoking(binding)}
                    >
                      {t('common.revoke')}
                    </ActionButton>
                  ),
                },
              ]}
            />
          )}
        </QueryState>
      </Section>
      <Section title={t('roles.legend')}>
        <Facts items={ROLES.map((role) => [t(`roles.${role}`), t(`roles.may.${role}`)])} />
      </Section>
      {granting && (
        <GrantRoleDialog cluster={get('cluster')} project={get('project')} onClose={() => setGranting(false)} />
      )}
      {revoking && (
        <ChangeDialog
          title={t('roles.revoke', { name: revoking.subject })}
          submitLabel={t('common.revoke')}
          danger
          request={(options) => revokeRole({ path: { id: revoking.id }, ...options })}
          onClose={() => setRevoking(undefined)}
        />
      )}
    </>
  );
}
