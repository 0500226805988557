import PlusIcon from '@patternfly/react-icons/dist/esm/icons/plus-icon';
import { useTranslation } from 'react-i18next';
import { useAccess } from '../shared/access';
import { ActionButton } from '../shared/ActionButton';
import { useClusterDenial } from '../shared/clusters';
import { LinkButton } from '../shared/LinkButton';
import { Empty, Loading } from '../shared/QueryState';

export function CreateDatabaseButton({ project }: { project?: { cluster: string; project: string } }) {
  const { t } = useTranslation();
  const { can, projectsWith } = useAccess(project?.cluster);
  const unreachable = useClusterDenial()(project?.cluster);
  const owned = projectsWith('own').filter(
    ({ cluster, name }) => !project || (cluster === project.cluster && name === project.project),
  );
  return !unreachable && (can('own') || owned.length > 0) ? (
    <LinkButton to={`/databases/new${project ? `?${new URLSearchParams(project)}` : ''}`} icon={<PlusIcon />}>
      {t('create.title')}
    </LinkButton>
  ) : (
    <ActionButton icon={<PlusIcon />} disabledReason={unreachable || t('needs.own')}>
      {t('create.title')}
    </ActionButton>
  );
}

/** Says why there are no databases: none were created, or the user has no role. */
export function NoDatabases() {
  const { t } = useTranslation();
  const { isPending, can, projectsWith } = useAccess();
  if (isPending) return <Loading />;
  if (!can('view') && projectsWith('view').length === 0) {
    return <Empty title={t('databases.noRole')}>{t('databases.noRoleHelp')}</Empty>;
  }
  return (
    <Empty title={t('databases.none')} action={<CreateDatabaseButton />}>
      {t('databases.noneHelp')}
    </Empty>
  );
}
