import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { deleteBackupStore, type BackupStore } from '../api';
import { ActionButton } from '../shared/ActionButton';
import { Alert } from '../shared/Alert';
import { BackupStoreDialog } from '../shared/BackupStoreDialog';
import { ChangeDialog } from '../shared/ChangeDialog';
import { DataTable } from '../shared/DataTable';
import { NONE, useFormat } from '../shared/format';
import { useBackupStores } from '../shared/queries';
import { QueryState } from '../shared/QueryState';
import { Section } from '../shared/Section';
import { BucketRestoreDialog, EditStoreDialog } from './storeDialogs';

export interface ProjectSectionProps {
  path: { cluster: string; project: string };
  cannotOwn: string | false;
}

export function BackupStores({ path, cannotOwn }: ProjectSectionProps) {
  const { t } = useTranslation();
  const [creating, setCreating] = useState(false);
  const [restoring, setRestoring] = useState<string>();
  const [editing, setEditing] = useState<BackupStore>();
  const format = useFormat();
  const [deleting, setDeleting] = useState<string>();
  return (
    <Section
      title={t('store.title')}
      actions={
        <ActionButton variant="secondary" disabledReason={cannotOwn} onClick={() => setCreating(true)}>
          {t('store.create')}
        </ActionButton>
      }
    >
      <QueryState
        query={useBackupStores(path.cluster, path.project)}
        empty={<p className="upm-subtle">{t('store.none')}</p>}
      >
        {({ items }) => (
          <DataTable
            label={t('store.title')}
            rows={items}
            rowKey={(store) => store.name}
            columns={[
              {
                title: t('common.name'),
                cell: (store) => (
                  <>
                    {store.name}
                    {store.problem && <Alert variant="warning" isInline isPlain component="p" title={store.problem} />}
                    {!store.tested && !store.asOf && <div className="upm-subtle upm-small">{t('store.notTested')}</div>}
                  </>
                ),
              },
              { title: t('store.bucket'), cell: (store) => [store.bucket, store.prefix].filter(Boolean).join('/') },
              { title: t('store.endpoint'), cell: (store) => store.endpoint ?? 'Amazon S3' },
              { title: t('store.region'), cell: (store) => store.region ?? NONE },
              { title: t('store.encrypted'), cell: (store) => (store.encrypted ? t('common.yes') : t('common.no')) },
              {
                title: t('store.protection'),
                cell: (store) =>
                  store.asOf ? t('store.view', { time: format.time(store.asOf) }) : (store.protection ?? NONE),
              },
              {
                title: t('common.actions'),
                kind: 'actions',
                cell: (store) => (
                  <>
                    <ActionButton
                      variant="link"
                      size="sm"
                      disabledReason={cannotOwn}
                      onClick={() => setRestoring(store.name)}
                    >
                      {t('store.restore')}
                    </ActionButton>
                    <ActionButton variant="link" size="sm" disabledReason={cannotOwn} onClick={() => setEditing(store)}>
                      {t('common.edit')}
                    </ActionButton>
                    <ActionButton
                      variant="link"
                      size="sm"
                      isDanger
                      disabledReason={cannotOwn}
                      onClick={() => setDeleting(store.name)}
                    >
                      {t('common.delete')}
                    </ActionButton>
                  </>
                ),
              },
            ]}
          />
        )}
      </QueryState>
      {creating && <BackupStoreDialog {...path} onClose={() => setCreating(false)} />}
      {restoring && <BucketRestoreDialog path={path} store={restoring} onClose={() => setRestoring(undefined)} />}
      {editing && <EditStoreDialog path={path} store={editing} onClose={() => setEditing(undefined)} />}
      {deleting && (
        <ChangeDialog
          title={t('store.delete', { name: deleting })}
          submitLabel={t('common.delete')}
          danger
          request={(options) => deleteBackupStore({ path: { ...path, id: deleting }, ...options })}
          onClose={() => setDeleting(undefined)}
        />
      )}
    </Section>
  );
}
