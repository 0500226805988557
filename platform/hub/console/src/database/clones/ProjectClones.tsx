import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { listClones } from '../../api';
import type { ProjectSectionProps } from '../../projects/BackupStores';
import { ActionButton } from '../../shared/ActionButton';
import { keys } from '../../shared/keys';
import { useApi } from '../../shared/queries';
import { Section } from '../../shared/Section';
import { pollInterval } from './clones';
import { CloneView } from './CloneView';
import { CopySharedCloneDialog } from './dialogs';

/** Lists the clones without data. They have no row among the databases, and their source may be deleted or in another project. */
export function ProjectClones({ path, cannotOwn }: ProjectSectionProps) {
  const { t } = useTranslation('database');
  const [copying, setCopying] = useState(false);
  const query = useApi(keys.fleet('clones', path), (signal) => listClones({ path, signal }), {
    refetchInterval: ({ state }) => pollInterval(state.data?.items ?? []),
  });
  const clones = query.data?.items.filter(({ data }) => !data) ?? [];
  return (
    <Section
      title={t('tab.clones')}
      description={t('clones.ofProject')}
      actions={
        <ActionButton variant="secondary" disabledReason={cannotOwn} onClick={() => setCopying(true)}>
          {t('clones.copyShared')}
        </ActionButton>
      }
    >
      {clones.map((clone) => (
        <CloneView key={clone.name} path={{ ...path, name: clone.name }} clone={clone} denial={cannotOwn} isOwnPage />
      ))}
      {copying && <CopySharedCloneDialog path={path} onClose={() => setCopying(false)} />}
    </Section>
  );
}
