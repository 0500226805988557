import { Alert, Label } from '@patternfly/react-core';
import LongArrowAltRightIcon from '@patternfly/react-icons/dist/esm/icons/long-arrow-alt-right-icon';
import { useTranslation } from 'react-i18next';
import { Link, useNavigate } from 'react-router';
import { getStandbyTopology, type StandbyMember } from '../../api';
import { ActionButton } from '../../shared/ActionButton';
import { HealthLabel } from '../../shared/HealthLabel';
import { keys } from '../../shared/keys';
import { databasePath, newTicketPath } from '../../shared/paths';
import { useApi, usePermissions } from '../../shared/queries';
import { Facts, Section } from '../../shared/Section';
import { Time } from '../../shared/Time';
import { useDatabase } from '../context';
import { Readiness } from '../controls';
import { useRoleName } from '../roles';
import { useLagText } from './useLagText';
import { Message } from '../../shared/Message';

/** The stream announces only this database's changes under its key, so the other side is polled. */
const REFRESH_MILLIS = 10_000;

/** With any other reason, the condition's message says what the database is waiting for. */
const SETTLED_REASONS = ['Source', 'Following'];

/** These reasons replace the role's name. None of these databases can take over in a switchover. */
const SPECIAL_ROLES: Partial<Record<string, 'fenced' | 'detaching' | 'detached'>> = {
  Fenced: 'fenced',
  Detaching: 'detaching',
  Detached: 'detached',
};

/** Shows a source and its standbys, on the page of each of them. */
export function StandbySection() {
  const { t } = useTranslation('database');
  const { path } = useDatabase();
  const { data } = useApi(keys.unitSet(path, 'standbys'), (signal) => getStandbyTopology({ path, signal }), {
    refetchInterval: ({ state }) => (state.data?.members.length ? REFRESH_MILLIS : false),
  });
  if (!data) return null;
  const { members, sourceFolder, unreachableClusters } = data;
  const source = members.find(({ role }) => role === 'source');
  const standbys = members.filter((member) => member !== source);
  if (standbys.length === 0 && unreachableClusters.length === 0 && source?.reason !== 'Detached') return null;
  return (
    <Section title={t('standby.title')}>
      {unreachableClusters.map((cluster) => (
        <Alert key={cluster} variant="warning" isInline component="p" title={t('standby.unreachable', { cluster })} />
      ))}
      <div className="upm-db-sites">
        {source ? (
          <MemberCard member={source} />
        ) : (
          <div className="upm-db-site">
            <strong>{t('standby.noSource')}</strong>
            <span className="upm-subtle">{t('standby.whyNoSource')}</span>
            <code>{sourceFolder}</code>
          </div>
        )}
        <ul className="upm-stack" aria-label={t('standby.standbys')}>
          {standbys.map((standby) => (
            <li key={databasePath(standby.row)}>
              <ReplicationLink standby={standby} />
              <MemberCard member={standby} source={source} />
            </li>
          ))}
        </ul>
      </div>
    </Section>
  );
}

function ReplicationLink({ standby: { row, reason, streaming, lagSeconds, held } }: { standby: StandbyMember }) {
  const { t } = useTranslation('database');
  const lagText = useLagText();
  if (row.health === 'stopped' || SPECIAL_ROLES[reason] || lagSeconds === undefined)
    return <div className="upm-db-site-link">{t('standby.notFollowing')}</div>;
  return (
    <div className="upm-db-site-link">
      <span>{held ? t('standby.held') : streaming ? t('standby.streaming') : t('standby.throughBucket')}</span>
      <LongArrowAltRightIcon />
      <span>{t('standby.lag', { lag: lagText(lagSeconds) })}</span>
    </div>
  );
}

function MemberCard({ member, source }: { member: StandbyMember; source?: StandbyMember }) {
  const { t } = useTranslation('database');
  const roleName = useRoleName();
  const { row, role, reason, units, dataUntil } = member;
  const isCurrent = databasePath(row) === databasePath(useDatabase().path);
  const message = (!SETTLED_REASONS.includes(reason) && member.message) || row.message;
  const unitList = units.map((unit) => (
    <div key={unit.name} className="upm-db-node-line">
      {unit.name} <span className="upm-subtle">{roleName(unit.role)}</span> <Readiness ready={unit.ready} />
    </div>
  ));
  return (
    <div
      className="upm-db-site"
      role="group"
      aria-label={`${row.cluster}/${row.project}/${row.name}`}
      aria-current={isCurrent}
    >
      <div className="upm-row">
        <strong>{isCurrent ? row.name : <Link to={databasePath(row)}>{row.name}</Link>}</strong>
        <Label variant="outline" color={role === 'source' ? 'blue' : 'grey'}>
          {t(`standby.role.${SPECIAL_ROLES[reason] ?? (member.held ? 'held' : role)}`)}
        </Label>
        <HealthLabel health={row.health} stale={row.stale} />
      </div>
      <Facts
        items={[
          [t('summary.cluster'), row.cluster],
          [t('header.project'), row.project],
          [t('unit.units'), row.health !== 'stopped' && units.length > 0 && unitList],
          [t('standby.dataUntil'), dataUntil && <Time key="until" value={dataUntil} absolute />],
          [t('standby.delay'), member.delay],
          [t('standby.until'), member.until],
        ]}
      />
      {message && (
        <p className="upm-message upm-small">
          <Message text={message} />
        </p>
      )}
      {reason === 'Detached' && <p className="upm-small">{t('standby.whatIsDetached')}</p>}
      {source && !SPECIAL_ROLES[reason] && <SwitchoverButton source={source} standby={member} />}
    </div>
  );
}

function SwitchoverButton({
  source: { row: from },
  standby: { row: to },
}: Record<'source' | 'standby', StandbyMember>) {
  const { t } = useTranslation('database');
  const navigate = useNavigate();
  const rights = [usePermissions(from.cluster, from.project), usePermissions(to.cluster, to.project)];
  const lacksRole = rights.some(({ data }) => data && !data.permissions.includes('own'));
  const isStopped = [from, to].some(({ health }) => health === 'stopped');
  const form = newTicketPath('switch-over-to-standby', {
    cluster: from.cluster,
    project: from.project,
    name: from.name,
    targetCluster: to.cluster,
    targetProject: to.project,
    targetName: to.name,
  });
  return (
    <div>
      <ActionButton
        variant="secondary"
        size="sm"
        disabledReason={(lacksRole && t('standby.needsOwner')) || (isStopped && t('standby.mustRun'))}
        onClick={() => void navigate(form)}
      >
        {t('standby.switchOver')}
      </ActionButton>
    </div>
  );
}
