import CloneIcon from '@patternfly/react-icons/dist/esm/icons/clone-icon';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { listClones } from '../../api';
import { ActionButton } from '../../shared/ActionButton';
import { keys } from '../../shared/keys';
import { useApi } from '../../shared/queries';
import { Empty, QueryState } from '../../shared/QueryState';
import { Section } from '../../shared/Section';
import { useDatabase, useDenial } from '../context';
import { pollInterval } from './clones';
import { CloneView } from './CloneView';
import { CreateCloneDialog } from './dialogs';

export default function ClonesTab() {
  const { t } = useTranslation('database');
  const { path, detail } = useDatabase();
  const { cluster, project, name: from } = path;
  const denial = useDenial('own');
  const [creating, setCreating] = useState(false);
  const query = useApi(
    keys.unitSet(path, 'clones'),
    (signal) => listClones({ path: { cluster, project }, query: { from }, signal }),
    { refetchInterval: ({ state }) => pollInterval(state.data?.items ?? []) },
  );
  return (
    <Section
      title={t('tab.clones')}
      description={t('clones.description')}
      actions={
        <ActionButton
          disabledReason={denial || (!detail.clonable && t('clones.unsupported'))}
          onClick={() => setCreating(true)}
        >
          {t('clones.create')}
        </ActionButton>
      }
    >
      <QueryState query={query} empty={<Empty title={t('clones.none')} icon={CloneIcon} />}>
        {({ items }) =>
          items.map((clone) => (
            <CloneView key={clone.name} path={{ ...path, name: clone.name }} clone={clone} denial={denial} />
          ))
        }
      </QueryState>
      {creating && <CreateCloneDialog onClose={() => setCreating(false)} />}
    </Section>
  );
}
