import { Label } from '@patternfly/react-core';
import { useTranslation } from 'react-i18next';
import type { Project } from '../api';

export function ProjectStatus({ project: { declared, ready } }: { project: Project }) {
  const { t } = useTranslation();
  if (!declared) return <Label title={t('projects.undeclaredHelp')}>{t('projects.undeclared')}</Label>;
  return <Label color={ready ? 'green' : 'orange'}>{ready ? t('common.ready') : t('common.notReady')}</Label>;
}
