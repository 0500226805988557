import { Button } from '@patternfly/react-core';
import { useTranslation } from 'react-i18next';
import { Link, useNavigate } from 'react-router';
import { asText, withProperty, type Values } from '../../forms/schema';
import { Alert } from '../../shared/Alert';
import { seriesOfEdition } from '../../shared/editions';
import { databasePath } from '../../shared/paths';
import { useDatabase, useOperations, useOwnEngine } from '../context';
import { useOfferText } from '../operations/offers';
import { hasEnded, isLaterSeries } from './upgrades';
import { useUpgrades } from './useUpgrades';

/** Leads from other tabs to a running online upgrade. */
export function RunningUpgradeNotice() {
  const { t } = useTranslation('database');
  const { path } = useDatabase();
  const upgrade = useUpgrades().data?.online;
  if (!upgrade || hasEnded(upgrade)) return null;
  return (
    <Alert
      variant="info"
      isInline
      component="p"
      title={t('upgrade.running', { version: upgrade.version })}
      actionLinks={<Link to={databasePath(path, 'upgrade')}>{t('upgrade.show')}</Link>}
    >
      {upgrade.message}
    </Alert>
  );
}

/** Leads from the form of an upgrade in place to the safer ways, if the version is of a later release series. */
export function LaterSeriesNotice({ parameters }: { parameters: Values }) {
  const { t } = useTranslation('database');
  const { path, detail, open } = useDatabase();
  const navigate = useNavigate();
  const engine = useOwnEngine().data;
  const { titleOf } = useOfferText();
  const offers = useOperations().data?.offers.filter(({ id }) => id === 'rehearse-upgrade' || id === 'start-upgrade');
  const version = asText(parameters.version);
  const series = engine ? seriesOfEdition(engine, detail.spec.edition) : [];
  if (!offers?.length || !isLaterSeries(series, detail.row.version, version)) return null;
  const isOnline = offers.some(({ id }) => id === 'start-upgrade');
  return (
    <Alert variant="info" isInline component="p" title={t('upgrade.laterSeries', { version })}>
      <div className="upm-stack upm-tight">
        <p>{t(isOnline ? 'upgrade.preferOnline' : 'upgrade.preferRehearsal')}</p>
        <div className="upm-row">
          {offers.map((offer) => (
            <Button
              key={offer.id}
              variant="secondary"
              size="sm"
              onClick={() => {
                void navigate(databasePath(path, 'upgrade'));
                const values = withProperty({ version }, 'image', parameters.image);
                open({ kind: 'operation', operation: offer.id, values });
              }}
            >
              {titleOf(offer)}
            </Button>
          ))}
        </div>
      </div>
    </Alert>
  );
}
