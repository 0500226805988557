import { Button } from '@patternfly/react-core';
import { DataTable } from '../../shared/DataTable';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useNavigate } from 'react-router';
import { startOperation, type Change, type FieldError, type OperationOffer } from '../../api';
import { useIncomplete } from '../../forms/fieldState';
import { initialValues, propertiesOf, withProperty, type Values } from '../../forms/schema';
import { SchemaForm } from '../../forms/SchemaForm';
import { ChangeDialog } from '../../shared/ChangeDialog';
import { Dialog } from '../../shared/Dialog';
import { databasePath } from '../../shared/paths';
import { useDatabase, useOperations } from '../context';
import { LaterSeriesNotice } from '../upgrade/notices';
import { ACTION_PREFIX, useOfferText } from './offers';
import { useUpgradeReview } from './useUpgradeReview';
import { useEdit } from '../../shared/edit';

interface Props {
  preset?: Values;
  onClose: () => void;
}

export function OperationDialog({ operation, preset, onClose }: Props & { operation: string }) {
  const { t } = useTranslation('database');
  const { data, error, isPending } = useOperations();
  const offer = data?.offers.find(({ id }) => id === operation);
  if (offer) return <OfferDialog offer={offer} preset={preset} onClose={onClose} />;
  if (isPending) return null;
  return (
    <Dialog
      title={operation}
      error={error}
      onClose={onClose}
      footer={() => <Button onClick={onClose}>{t('common.close')}</Button>}
    >
      <p>{t('operations.unavailable')}</p>
    </Dialog>
  );
}

function OfferDialog({ offer, preset, onClose }: Props & { offer: OperationOffer }) {
  const { t } = useTranslation('database');
  const { path, detail } = useDatabase();
  const navigate = useNavigate();
  const { titleOf, descriptionOf, schemaOf } = useOfferText();
  const schema = schemaOf(offer);
  const [parameters, setParameters] = useState(() => {
    // The best successor may change between the review and the change, so the request names the one that was shown.
    const successor = withProperty({}, 'to', schema.properties?.to?.default);
    return { ...initialValues(schema), ...successor, ...preset };
  });
  const upgrade = useUpgradeReview(parameters);
  const isAction = offer.id.startsWith(ACTION_PREFIX);
  const showProgress = ({ created }: Change) => {
    if (created?.kind !== 'GrpcCall') return;
    void navigate(`${databasePath(path, 'operations')}?run=${encodeURIComponent(created.name)}`);
  };
  const targets = schema.properties?.version?.['x-targets'] ?? [];
  const form = (errors: FieldError[]) => (
    <>
      {targets.length > 0 && (
        <DataTable
          label={t('operations.targets')}
          rows={targets}
          rowKey={({ series }) => series}
          columns={[
            { title: t('operations.series'), cell: ({ series }) => series },
            {
              title: t('operations.path'),
              cell: ({ instead }) => (instead ? t('operations.instead', { instead }) : t('operations.direct')),
            },
          ]}
        />
      )}
      <SchemaForm schema={schema} value={parameters} onChange={setParameters} errors={errors} />
      {offer.id === 'upgrade' && <LaterSeriesNotice parameters={parameters} />}
    </>
  );
  return (
    <ChangeDialog
      title={t('operations.dialogTitle', { operation: titleOf(offer), name: path.name })}
      description={descriptionOf(offer)}
      submitLabel={isAction ? t('operations.run') : titleOf(offer)}
      danger={offer.mayLoseData}
      incomplete={useIncomplete(schema, parameters)}
      edit={useEdit(detail)}
      request={(options) => {
        const body = { operation: offer.id, parameters: upgrade.withConsent(parameters, options.query.dryRun) };
        return startOperation({ path, body, ...options });
      }}
      {...(offer.id === 'upgrade' && { review: upgrade.content, reviewObstacle: upgrade.obstacle })}
      onDone={showProgress}
      onClose={onClose}
    >
      {propertiesOf(schema).length > 0 ? form : undefined}
    </ChangeDialog>
  );
}
