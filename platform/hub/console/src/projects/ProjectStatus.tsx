import { Label } from '@patternfly/react-core';
import LockIcon from '@patternfly/react-icons/dist/esm/icons/lock-icon';
import { useTranslation } from 'react-i18next';
import type { Project } from '../api';
import { useFindUnreachable } from '../shared/clusters';

export function ProjectStatus({ project }: { project: Project }) {
  const { t } = useTranslation();
  const stale = useFindUnreachable()(project.cluster);
  if (!project.declared) return <Label title={t('projects.undeclaredHelp')}>{t('projects.undeclared')}</Label>;
  const text = project.ready ? t('common.ready') : t('common.notReady');
  return (
    <>
      {stale ? (
        <Label>{t('health.stale', { health: text })}</Label>
      ) : (
        <Label color={project.ready ? 'green' : 'orange'}>{text}</Label>
      )}
      {project.protected && (
        <Label color="purple" icon={<LockIcon />} title={t('projects.protectHelp')}>
          {t('projects.protected')}
        </Label>
      )}
    </>
  );
}
