import { Alert, Spinner } from '@patternfly/react-core';
import { useSafeguardFacts } from './useSafeguardFacts';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import type { VolumeStatus } from '../../api';
import { labelOf } from '../../forms/schema';
import { DataTable } from '../../shared/DataTable';
import { NONE } from '../../shared/format';
import { databasePath } from '../../shared/paths';
import { Facts, Section } from '../../shared/Section';
import { Time } from '../../shared/Time';
import { hasOneUnit, useDatabase, useOperations, useOwnEngine } from '../context';
import { CallProgress } from '../operations/CallProgress';
import { Concerns } from './Concerns';
import { ConnectionSection } from './ConnectionSection';
import { CoverageAlert } from './CoverageAlert';
import { isStarting } from './startup';
import { LoadSection } from './LoadSection';
import { OpenTickets } from './OpenTickets';
import { StandbySection } from './StandbySection';
import { StartupProgress } from './StartupProgress';
import { TopologySection } from './TopologySection';
import { RemedyButton } from '../RemedyButton';
import { RunningUpgradeNotice } from '../upgrade/notices';
import './summary.css';
import { Message } from '../../shared/Message';

export default function SummaryTab() {
  const { t } = useTranslation('database');
  const { detail } = useDatabase();
  const isSingle = hasOneUnit(detail);
  const { warnings = [], warningRemedies } = detail.status;
  return (
    <>
      {isStarting(detail) ? (
        <StartupProgress />
      ) : (
        <>
          {detail.row.health === 'stopped' && (
            <Alert
              variant="info"
              isInline
              component="p"
              title={t(detail.row.state === 'Stopped' ? 'summary.stopped' : 'summary.hibernated')}
            />
          )}
          <Concerns />
          <CoverageAlert />
          <RunningOperations />
          <LoadSection />
        </>
      )}
      <OpenTickets />
      <RunningUpgradeNotice />
      <StandbySection />
      {!isSingle && <TopologySection />}
      <div className="upm-db-columns">
        <ConnectionSection />
        <div className="upm-stack">
          <Details />
          <Volumes />
        </div>
      </div>
      {isSingle && <TopologySection />}
      {warnings.length > 0 && (
        <Alert variant="info" isInline component="p" title={t('summary.warnings')}>
          {warnings.map((warning, position) => (
            <div key={warning} className="upm-stack upm-tight">
              <p className="upm-message">
                <Message text={warning} />
              </p>
              <div className="upm-row">
                {warningRemedies?.[position]?.map((remedy, index) => (
                  <RemedyButton key={index} remedy={remedy} />
                ))}
              </div>
            </div>
          ))}
        </Alert>
      )}
    </>
  );
}

function RunningOperations() {
  const { t } = useTranslation('database');
  const { path, detail } = useDatabase();
  const { calls, concerns } = detail.status;
  const reported = useOperations().data?.progress;
  // A rollout that is stuck repeats the problem that is shown above it.
  const progress = concerns.some(({ message }) => message && reported?.includes(message)) ? undefined : reported;
  if (!progress && calls.length === 0) return null;
  return (
    <Section title={t('summary.running')}>
      {progress && (
        <p role="status" className="upm-message">
          <Spinner size="sm" aria-hidden /> <Message text={progress} />
        </p>
      )}
      {calls.map((call) => (
        <div key={call.name} className="upm-stack upm-tight">
          <div>
            <Link to={`${databasePath(path, 'operations')}?run=${encodeURIComponent(call.name)}`}>
              {t('operations.runTitle', { action: labelOf(call.action), unit: call.unit })}
            </Link>
          </div>
          <CallProgress {...call} message={call.message || t(call.running ? 'phase.Running' : 'phase.Pending')} />
        </div>
      ))}
    </Section>
  );
}

function Details() {
  const { t } = useTranslation('database');
  const { path, detail } = useDatabase();
  const { row } = detail;
  const engine = useOwnEngine().data;
  const safeguards = useSafeguardFacts();
  const hasBackups = (!row.cloned || row.lastBackup) && engine?.actions.some((action) => action.purpose === 'backup');
  const backupsLink = (
    <Link to={databasePath(path, 'backups')}>
      {row.lastBackup ? <Time value={row.lastBackup} /> : t('backups.noneYet')}
    </Link>
  );
  return (
    <Section title={t('summary.details')}>
      <Facts
        items={[
          [
            t('summary.mode'),
            row.units === 1
              ? t('summary.singleUnit')
              : engine?.modes.find((mode) => mode.name === row.mode)?.description || row.mode,
          ],
          [t('summary.memory'), row.memory],
          [t('backups.last'), Boolean(hasBackups) && backupsLink],
          ...safeguards,
          [t('summary.plugin'), engine && `${engine.plugin.id} ${engine.plugin.version}`],
          [t('summary.cluster'), path.cluster],
          [t('summary.created'), <Time key="created" value={row.created} absolute />],
        ]}
      />
    </Section>
  );
}

function Volumes() {
  const { t } = useTranslation('database');
  const { units } = useDatabase().detail.status;
  const all = units.flatMap((unit) => unit.volumes.map((volume) => ({ ...volume, unit: unit.name })));
  const keyOf = ({ name, size, phase }: VolumeStatus) => `${name} ${size} ${phase}`;
  // Equal volumes share a row, so that one that differs stands out.
  const volumes = [...new Map(all.map((volume) => [keyOf(volume), volume])).values()];
  const unitsOf = (volume: VolumeStatus) => {
    const names = all.filter((other) => keyOf(other) === keyOf(volume)).map(({ unit }) => unit);
    return names.length > 1 && names.length === units.length
      ? t('summary.eachUnit', { units: names.length })
      : names.join(', ');
  };
  if (volumes.length === 0) return null;
  return (
    <Section title={t('summary.volumes')}>
      <DataTable
        label={t('summary.volumes')}
        rows={volumes}
        rowKey={keyOf}
        columns={[
          { title: t('column.volume'), cell: (volume) => volume.name },
          { title: t('unit.units'), cell: unitsOf },
          { title: t('column.status'), cell: (volume) => volume.phase || NONE },
          { title: t('column.size'), kind: 'number', cell: (volume) => volume.size || NONE },
        ]}
      />
    </Section>
  );
}
