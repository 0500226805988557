import { Alert, Button } from '@patternfly/react-core';
import PlusCircleIcon from '@patternfly/react-icons/dist/esm/icons/plus-circle-icon';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { EngineAction } from '../../api';
import { BackupStoreDialog } from '../../shared/BackupStoreDialog';
import { SelectField } from '../../shared/Field';
import { useBackupStores } from '../../shared/queries';
import { ProblemAlert } from '../../shared/QueryState';
import { bypassesAgent, canWriteTo } from '../../shared/stores';
import { useDatabase, useDenial } from '../context';

/**
 * Lets a form choose a BackupStore for a backup action, or create one. While `creation` is set, the caller shows it
 * instead of its own dialog, so that only one is open at a time.
 */
export function useStoreChoice(action: EngineAction | undefined, preferred?: string) {
  const { t } = useTranslation('database');
  const { cluster, project } = useDatabase().path;
  const { data, error } = useBackupStores(cluster, project);
  const notOwner = useDenial('own');
  const [chosen, setChosen] = useState<string>();
  const [creating, setCreating] = useState(false);
  const stores = data?.items.filter((one) => canWriteTo(one, action)) ?? [];
  const store = chosen || preferred || (stores[0]?.name ?? '');
  const hasOthers = Boolean(data?.items.length);
  const options = stores.map(({ name, bucket, prefix }) => ({
    value: name,
    label: `${name} (s3://${bucket}/${prefix ?? ''})`,
  }));
  const field = (
    <div className="upm-stack upm-tight">
      <ProblemAlert error={error} />
      {store ? (
        <SelectField
          name="store"
          label={t('backups.store')}
          required
          value={store}
          onChange={setChosen}
          options={stores.some(({ name }) => name === store) ? options : [store, ...options]}
        />
      ) : (
        data && (
          <Alert
            variant="info"
            isInline
            component="p"
            title={t(hasOthers ? 'store.noneUsable' : notOwner ? 'backups.askForStore' : 'backups.noStore')}
          >
            {bypassesAgent(action) && t('store.needsPlain')}
          </Alert>
        )
      )}
      {!notOwner && (
        <div>
          <Button variant="link" isInline icon={<PlusCircleIcon />} onClick={() => setCreating(true)}>
            {t('store.create')}
          </Button>
        </div>
      )}
    </div>
  );
  return {
    store,
    field,
    missing: !store && t(hasOthers ? 'store.noneUsable' : 'backups.noStore'),
    creation: creating && (
      <BackupStoreDialog {...{ cluster, project, action }} onCreated={setChosen} onClose={() => setCreating(false)} />
    ),
  };
}
