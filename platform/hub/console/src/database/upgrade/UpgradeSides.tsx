import { Label } from '@patternfly/react-core';
import LongArrowAltLeftIcon from '@patternfly/react-icons/dist/esm/icons/long-arrow-alt-left-icon';
import LongArrowAltRightIcon from '@patternfly/react-icons/dist/esm/icons/long-arrow-alt-right-icon';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import type { Upgrade, UpgradeSide } from '../../api';
import { useFormat } from '../../shared/format';
import { HealthLabel } from '../../shared/HealthLabel';
import { databasePath } from '../../shared/paths';
import { Facts } from '../../shared/Section';
import { useDatabase } from '../context';
import '../summary/summary.css';

/** Shows the database and its copy, and how one follows the other. */
export function UpgradeSides({ upgrade: { original, copy, replication, phase } }: { upgrade: Upgrade }) {
  const { t } = useTranslation('database');
  const format = useFormat();
  const isPaused = phase === 'Holding' || phase === 'Fencing' || phase === 'Opening';
  return (
    <div className="upm-db-sites upm-db-upgrade-sides">
      <SideCard side={original} isPaused={isPaused} />
      <div className="upm-db-site-link">
        <span>{t(`upgrade.replication.${replication?.state ?? 'none'}`)}</span>
        {replication && (copy.writer ? <LongArrowAltLeftIcon /> : <LongArrowAltRightIcon />)}
        {replication?.lagMillis !== undefined && (
          <span>{t('standby.lag', { lag: format.duration(replication.lagMillis) })}</span>
        )}
      </div>
      <SideCard side={copy} isPaused={isPaused} />
    </div>
  );
}

function SideCard({ side: { name, version, writer, row }, isPaused }: { side: UpgradeSide; isPaused: boolean }) {
  const { t } = useTranslation('database');
  const isCurrent = name === useDatabase().path.name;
  return (
    <div className="upm-db-site" role="group" aria-label={name} aria-current={isCurrent}>
      <div className="upm-row">
        <strong>{row && !isCurrent ? <Link to={databasePath(row)}>{name}</Link> : name}</strong>
        <Label variant="outline" color={writer ? 'blue' : 'grey'}>
          {t(isPaused ? 'upgrade.paused' : writer ? 'upgrade.writer' : 'upgrade.noWrites')}
        </Label>
        {row && <HealthLabel health={row.health} stale={row.stale} />}
      </div>
      <Facts
        items={[
          [t('upgrade.version'), version],
          [
            t('unit.units'),
            row ? t('header.readyUnits', { ready: row.readyUnits, units: row.units }) : t('upgrade.noCopy'),
          ],
        ]}
      />
    </div>
  );
}
