import FolderIcon from '@patternfly/react-icons/dist/esm/icons/folder-icon';
import PlusIcon from '@patternfly/react-icons/dist/esm/icons/plus-icon';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { UnreachableClusters } from '../databases/UnreachableClusters';
import { useCanInAnyCluster } from '../shared/access';
import { ActionButton } from '../shared/ActionButton';
import { ClusterFilter, LastSeen, useClusterChoice } from '../shared/ClusterChoice';
import { useFindUnreachable, useJoinedClusters } from '../shared/clusters';
import { DataTable } from '../shared/DataTable';
import { matchesWords } from '../shared/filter';
import { LabelList, labelTexts } from '../shared/Labels';
import { PageHeader } from '../shared/PageHeader';
import { projectPath } from '../shared/paths';
import { useProjects } from '../shared/queries';
import { Empty, QueryState } from '../shared/QueryState';
import { Section } from '../shared/Section';
import { SearchBox, useUrlState } from '../shared/Toolbar';
import { rolesOf } from '../users/roles';
import { CreateProjectDialog } from './CreateProjectDialog';
import { ProjectStatus } from './ProjectStatus';

export default function ProjectsPage() {
  const { t } = useTranslation();
  const { cluster } = useClusterChoice();
  const clusters = useJoinedClusters();
  const findUnreachable = useFindUnreachable();
  const canCreate = useCanInAnyCluster('manageProjects');
  const { get, bind } = useUrlState();
  const search = bind('q');
  const projects = useProjects();
  const [creating, setCreating] = useState(false);
  const rows =
    projects.data?.items.filter(
      (project) =>
        (!get('cluster') || project.cluster === get('cluster')) &&
        matchesWords(search.value, project.name, ...labelTexts(project.labels)),
    ) ?? [];
  const create = (
    <ActionButton
      icon={<PlusIcon />}
      disabledReason={!canCreate && t('needs.manageProjects')}
      onClick={() => setCreating(true)}
    >
      {t('projects.create')}
    </ActionButton>
  );
  return (
    <>
      <PageHeader title={t('nav.projects')} description={t('projects.description')} actions={create} />
      <UnreachableClusters clusters={clusters} />
      <Section>
        <QueryState
          query={projects}
          empty={
            <Empty title={t('projects.none')} icon={FolderIcon}>
              {canCreate ? t('projects.noneHelp') : t('databases.noRoleHelp')}
            </Empty>
          }
        >
          {() => (
            <>
              <div className="upm-toolbar" role="search">
                <SearchBox {...search} label={t('projects.search')} />
                <ClusterFilter />
              </div>
              {rows.length === 0 ? (
                <Empty title={t('common.noMatch')} />
              ) : (
                <DataTable
                  label={t('nav.projects')}
                  rows={rows}
                  rowKey={(project) => `${project.cluster}/${project.name}`}
                  isMuted={(project) => Boolean(findUnreachable(project.cluster))}
                  columns={[
                    {
                      title: t('common.name'),
                      cell: (project) => <Link to={projectPath(project.cluster, project.name)}>{project.name}</Link>,
                    },
                    clusters.length > 1 && { title: t('common.cluster'), cell: (project) => project.cluster },
                    {
                      title: t('common.status'),
                      cell: (project) => (
                        <div className="upm-row">
                          <ProjectStatus project={project} />
                          {!project.ready && project.message}
                          <LastSeen cluster={project.cluster} />
                        </div>
                      ),
                    },
                    rows.some(({ labels }) => labelTexts(labels).length > 0) && {
                      title: t('nodes.labels'),
                      cell: (project) => <LabelList labels={project.labels} />,
                    },
                    {
                      title: t('projects.yourRole'),
                      cell: (project) =>
                        rolesOf(project.permissions)
                          .map((role) => t(`roles.${role}`))
                          .join(t('common.comma')),
                    },
                    { title: t('nav.databases'), kind: 'number', cell: (project) => project.unitSets },
                  ]}
                />
              )}
            </>
          )}
        </QueryState>
      </Section>
      {creating && <CreateProjectDialog cluster={cluster} onClose={() => setCreating(false)} />}
    </>
  );
}
