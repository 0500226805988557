import { useTranslation } from 'react-i18next';
import { useNavigate } from 'react-router';
import type { Clone } from '../../api';
import { useClusterDenial } from '../../shared/clusters';
import type { UnitSetRef } from '../../shared/keys';
import { usePermissions } from '../../shared/queries';
import { Section } from '../../shared/Section';
import { CloneView } from './CloneView';

/** The clone that a database's page is about. It is also shown while the clone has no UnitSet. */
export default function OwnClone({ path, clone }: { path: UnitSetRef; clone: Clone }) {
  const { t } = useTranslation('database');
  const navigate = useNavigate();
  const unreachable = useClusterDenial()(path.cluster);
  const isOwner = usePermissions(path.cluster, path.project).data?.permissions.includes('own');
  return (
    <Section title={t('clones.own')}>
      <CloneView
        {...{ path, clone }}
        denial={unreachable || (!isOwner && t('denied.own'))}
        isOwnPage
        onDeleted={() => void navigate('/databases')}
      />
    </Section>
  );
}
