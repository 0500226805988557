import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useNavigate, useParams } from 'react-router';
import { deleteProject, listUnitSets, type Project } from '../api';
import { CreateDatabaseButton } from '../databases/CreateDatabaseButton';
import { ProjectClones } from '../database/clones/ProjectClones';
import { DatabaseTable } from '../databases/DatabaseTable';
import { UnreachableClusters } from '../databases/UnreachableClusters';
import { useAccess } from '../shared/access';
import { ActionButton } from '../shared/ActionButton';
import { Alert } from '../shared/Alert';
import { ChangeDialog } from '../shared/ChangeDialog';
import { useClusterDenial, useJoinedClusters } from '../shared/clusters';
import { buildFilter } from '../shared/filter';
import { keys } from '../shared/keys';
import { LabelList, labelTexts } from '../shared/Labels';
import { LinkButton } from '../shared/LinkButton';
import { PageHeader } from '../shared/PageHeader';
import { useApi, useProjects } from '../shared/queries';
import { Empty, QueryState } from '../shared/QueryState';
import { Section } from '../shared/Section';
import { BackupStores } from './BackupStores';
import { DeletedDatabases } from './DeletedDatabases';
import { ProjectSettingsDialog } from './ProjectSettingsDialog';
import { ProjectStatus } from './ProjectStatus';

function ProjectView({ project }: { project: Project }) {
  const { t } = useTranslation();
  const navigate = useNavigate();
  const { lacks } = useAccess(project.cluster);
  const clusters = useJoinedClusters();
  const unreachable = useClusterDenial()(project.cluster);
  const [editing, setEditing] = useState(false);
  const [deleting, setDeleting] = useState(false);
  const path = { cluster: project.cluster, project: project.name };
  const query = { filter: buildFilter('', path), limit: 10 };
  const databases = useApi(keys.fleet('unitsets', query), (signal) => listUnitSets({ query, signal }));
  const cannotOwn = !project.permissions.includes('own') && t('needs.own');
  const actions = (
    <>
      {project.permissions.includes('grantRoles') && (
        <LinkButton
          variant="secondary"
          to={`/users/roles?${new URLSearchParams(clusters.length > 1 ? path : { project: project.name })}`}
        >
          {t('users.tabs.roles')}
        </LinkButton>
      )}
      {project.declared && (
        <ActionButton variant="secondary" disabledReason={lacks('manageProjects')} onClick={() => setEditing(true)}>
          {t('projects.settings')}
        </ActionButton>
      )}
      {project.declared && (
        <ActionButton
          variant="secondary"
          isDanger
          disabledReason={lacks('manageProjects')}
          onClick={() => setDeleting(true)}
        >
          {t('projects.delete')}
        </ActionButton>
      )}
      <CreateDatabaseButton project={path} />
    </>
  );
  return (
    <>
      <PageHeader
        title={project.name}
        status={<ProjectStatus project={project} />}
        parents={[{ label: t('nav.projects'), to: '/projects' }]}
        description={
          <div className="upm-row">
            {clusters.length > 1 && t('cluster.named', { cluster: project.cluster })}
            {labelTexts(project.labels).length > 0 && <LabelList labels={project.labels} />}
          </div>
        }
        actions={actions}
      />
      <UnreachableClusters clusters={clusters.filter(({ name }) => name === project.cluster)} />
      {project.protected && !project.limitEmergencies && (
        <Alert variant="warning" isInline component="p" title={t('projects.unlimitedEmergencies')} />
      )}
      {project.message && <Alert variant="warning" isInline component="p" title={project.message} />}
      <Section
        title={t('nav.databases')}
        actions={
          databases.data?.nextCursor && (
            <Link to={`/databases?${new URLSearchParams(path)}`}>
              {t('projects.allDatabases', { total: databases.data.total })}
            </Link>
          )
        }
      >
        <QueryState query={databases} empty={<p className="upm-subtle">{t('databases.none')}</p>}>
          {({ items }) => <DatabaseTable rows={items} />}
        </QueryState>
      </Section>
      {!unreachable && <ProjectClones path={path} cannotOwn={cannotOwn} />}
      {!unreachable && <BackupStores path={path} cannotOwn={cannotOwn} />}
      {!unreachable && <DeletedDatabases path={path} cannotOwn={cannotOwn} />}
      {editing && <ProjectSettingsDialog project={project} onClose={() => setEditing(false)} />}
      {deleting && (
        <ChangeDialog
          title={t('projects.deleteNamed', { name: project.name })}
          submitLabel={t('common.delete')}
          danger
          request={(options) => deleteProject({ path, ...options })}
          onDone={() => void navigate('/projects')}
          onClose={() => setDeleting(false)}
        />
      )}
    </>
  );
}

export default function ProjectPage() {
  const { t } = useTranslation();
  const { cluster, project: name = '' } = useParams();
  return (
    <QueryState query={useProjects()}>
      {({ items }) => {
        const project = items.find((candidate) => candidate.cluster === cluster && candidate.name === name);
        return project ? (
          <ProjectView project={project} />
        ) : (
          <>
            <PageHeader title={name} parents={[{ label: t('nav.projects'), to: '/projects' }]} />
            <Section>
              <Empty title={t('problem.title.not-found')}>{t('projects.notFound')}</Empty>
            </Section>
          </>
        );
      }}
    </QueryState>
  );
}
