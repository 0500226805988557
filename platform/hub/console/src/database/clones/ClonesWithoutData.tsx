import { useTranslation } from 'react-i18next';
import { listClones } from '../../api';
import type { ProjectSectionProps } from '../../projects/BackupStores';
import { keys } from '../../shared/keys';
import { useApi } from '../../shared/queries';
import { Section } from '../../shared/Section';
import { pollInterval } from './clones';
import { CloneView } from './CloneView';

/** These have no row among the databases, and their source may be deleted or in another project. */
export function ClonesWithoutData({ path, cannotOwn }: ProjectSectionProps) {
  const { t } = useTranslation('database');
  const query = useApi(keys.fleet('clones', path), (signal) => listClones({ path, signal }), {
    refetchInterval: ({ state }) => pollInterval(state.data?.items ?? []),
  });
  const clones = query.data?.items.filter(({ data }) => !data) ?? [];
  return (
    clones.length > 0 && (
      <Section title={t('clones.withoutData')}>
        {clones.map((clone) => (
          <CloneView key={clone.name} path={{ ...path, name: clone.name }} clone={clone} denial={cannotOwn} isOwnPage />
        ))}
      </Section>
    )
  );
}
