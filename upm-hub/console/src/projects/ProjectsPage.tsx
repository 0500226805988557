import FolderIcon from '@patternfly/react-icons/dist/esm/icons/folder-icon';
import PlusIcon from '@patternfly/react-icons/dist/esm/icons/plus-icon';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { useAccess } from '../shared/access';
import { ActionButton } from '../shared/ActionButton';
import { DataTable } from '../shared/DataTable';
import { matchesWords } from '../shared/filter';
import { PageHeader } from '../shared/PageHeader';
import { projectPath } from '../shared/paths';
import { useProjects } from '../shared/queries';
import { Empty, QueryState } from '../shared/QueryState';
import { Section } from '../shared/Section';
import { SearchBox, useClusterChoice, useUrlState } from '../shared/Toolbar';
import { rolesOf } from '../users/roles';
import { CreateProjectDialog } from './CreateProjectDialog';
import { ProjectStatus } from './ProjectStatus';

export default function ProjectsPage() {
  const { t } = useTranslation();
  const { cluster, selector } = useClusterChoice();
  const { can, lacks } = useAccess(cluster || undefined);
  const search = useUrlState().bind('q');
  const projects = useProjects();
  const [creating, setCreating] = useState(false);
  const rows =
    projects.data?.items.filter(
      (project) => (!selector || project.cluster === cluster) && matchesWords(search.value, project.name),
    ) ?? [];
  const create = (
    <ActionButton icon={<PlusIcon />} disabledReason={lacks('manageProjects')} onClick={() => setCreating(true)}>
      {t('projects.create')}
    </ActionButton>
  );
  return (
    <>
      <PageHeader
        title={t('nav.projects')}
        description={t('projects.description')}
        actions={
          <>
            {selector}
            {create}
          </>
        }
      />
      <Section>
        <QueryState
          query={projects}
          empty={
            <Empty title={t('projects.none')} icon={FolderIcon}>
              {can('manageProjects') ? t('projects.noneHelp') : t('databases.noRoleHelp')}
            </Empty>
          }
        >
          {() => (
            <>
              <div className="upm-toolbar" role="search">
                <SearchBox {...search} label={t('projects.search')} />
              </div>
              {rows.length === 0 ? (
                <Empty title={t('common.noMatch')} />
              ) : (
                <DataTable
                  label={t('nav.projects')}
                  rows={rows}
                  rowKey={(project) => `${project.cluster}/${project.name}`}
                  columns={[
                    {
                      title: t('common.name'),
                      cell: (project) => <Link to={projectPath(project.cluster, project.name)}>{project.name}</Link>,
                    },
                    {
                      title: t('common.status'),
                      cell: (project) => (
                        <div className="upm-row">
                          <ProjectStatus project={project} />
                          {!project.ready && project.message}
                        </div>
                      ),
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
