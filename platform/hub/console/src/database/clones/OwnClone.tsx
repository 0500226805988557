import { useTranslation } from 'react-i18next';
import type { Clone } from '../../api';
import { useClusterDenial } from '../../shared/clusters';
import type { UnitSetRef } from '../../shared/keys';
import { usePermissions } from '../../shared/queries';
import { Section } from '../../shared/Section';
import type { CloneChange } from '../context';
import { CloneView } from './CloneView';

interface Props {
  path: UnitSetRef;
  clone: Clone;
  onOpen: (change: CloneChange) => void;
}

/** The clone that a database's page is about. It is also shown while the clone has no UnitSet. */
export default function OwnClone({ path, clone, onOpen }: Props) {
  const { t } = useTranslation('database');

  const unreachable = useClusterDenial()(path.cluster);
  const isOwner = usePermissions(path.cluster, path.project).data?.permissions.includes('own');
  return (
    <Section title={t('clones.own')}>
      <CloneView {...{ path, clone }} denial={unreachable || (!isOwner && t('denied.own'))} isOwnPage onOpen={onOpen} />
    </Section>
  );
}
