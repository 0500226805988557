import { ProgressStep, ProgressStepper } from '@patternfly/react-core';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import type { Upgrade } from '../../api';
import { ActionButton } from '../../shared/ActionButton';
import { Alert } from '../../shared/Alert';
import { useFormat } from '../../shared/format';
import { Message } from '../../shared/Message';
import { databasePath } from '../../shared/paths';
import { QueryState } from '../../shared/QueryState';
import { Facts, Section } from '../../shared/Section';
import { Time } from '../../shared/Time';
import { useDatabase, useOperations } from '../context';
import { useOfferDenial, useOfferText } from '../operations/offers';
import { hasEnded, isRunning, MILESTONES, milestonesDone } from './upgrades';
import { UpgradeSides } from './UpgradeSides';
import { useUpgrades } from './useUpgrades';

const FORWARD_STEPS = ['apply-upgrade-parameters', 'cut-over', 'finish-upgrade', 'set-upgraded-version'];

export default function UpgradeTab() {
  const { t } = useTranslation('database');
  const query = useUpgrades();
  const { data: operations, refetch } = useOperations();
  const { online, rehearsal } = query.data ?? {};
  // The offers depend on the status of each Upgrade, which the stream doesn't announce.
  const states = [online, rehearsal].map((one) => [one?.phase, one?.replication?.state, one?.nextSteps]).join();
  useEffect(() => void refetch(), [refetch, states]);
  const canStart = operations?.offers.some(({ id }) => id === 'start-upgrade');
  return (
    <QueryState query={query}>
      {() => (
        <>
          {(online ?? canStart) && (
            <Section
              title={online ? t('upgrade.onlineTo', { version: online.version }) : t('upgrade.online')}
              description={t('upgrade.onlineHelp')}
              actions={<Steps upgrade={online} otherwise="start-upgrade" />}
            >
              {online ? <OnlineUpgrade upgrade={online} /> : <p className="upm-subtle">{t('upgrade.none')}</p>}
            </Section>
          )}
          <Section
            title={rehearsal ? t('upgrade.rehearsalOf', { version: rehearsal.version }) : t('upgrade.rehearsal')}
            description={t('upgrade.rehearsalHelp')}
            actions={<Steps upgrade={rehearsal} otherwise="rehearse-upgrade" />}
          >
            {rehearsal ? <Rehearsal upgrade={rehearsal} /> : <p className="upm-subtle">{t('upgrade.noRehearsal')}</p>}
          </Section>
        </>
      )}
    </QueryState>
  );
}

/** The buttons for the next steps of a running upgrade, or else the one that begins another. */
function Steps({ upgrade, otherwise }: { upgrade?: Upgrade; otherwise: string }) {
  const { open } = useDatabase();
  const offers = useOperations().data?.offers ?? [];
  const { titleOf } = useOfferText();
  const denialOf = useOfferDenial();
  const ids: string[] = upgrade && isRunning(upgrade) ? upgrade.nextSteps : [otherwise];
  return ids
    .flatMap((id) => offers.filter((offer) => offer.id === id))
    .map((offer, index) => (
      <ActionButton
        key={offer.id}
        variant={index === 0 && FORWARD_STEPS.includes(offer.id) ? 'primary' : 'secondary'}
        disabledReason={denialOf(offer)}
        onClick={() => open({ kind: 'operation', operation: offer.id })}
      >
        {titleOf(offer)}
      </ActionButton>
    ));
}

function OnlineUpgrade({ upgrade }: { upgrade: Upgrade }) {
  const { t } = useTranslation('database');
  const format = useFormat();
  const { reversible, pauseMillis, replication } = upgrade;
  const running = !hasEnded(upgrade);
  const required = Object.entries(upgrade.requiredParameters).map(([name, value]) => `${name}=${value}`);
  return (
    <>
      <Milestones upgrade={upgrade} count={MILESTONES.length} />
      <State upgrade={upgrade} />
      {running && <UpgradeSides upgrade={upgrade} />}
      <Facts
        items={[
          [t('upgrade.wayBack'), running && t(reversible ? 'upgrade.reversible' : 'upgrade.irreversible')],
          [t('upgrade.requiredParameters'), running && required.join(', ')],
          [t('upgrade.lastPause'), pauseMillis !== undefined && format.duration(pauseMillis)],
          [
            t('upgrade.lagChecked'),
            running && replication?.checkedAt && <Time key="at" value={replication.checkedAt} />,
          ],
          [t('upgrade.ended'), !running && <Time key="end" value={upgrade.since} absolute />],
        ]}
      />
      <Findings upgrade={upgrade} />
    </>
  );
}

function Rehearsal({ upgrade }: { upgrade: Upgrade }) {
  const { t } = useTranslation('database');
  const format = useFormat();
  const { conversionSeconds, copy } = upgrade;
  const copyLink = copy.row && <Link to={databasePath(copy.row)}>{copy.name}</Link>;
  return (
    <>
      <Milestones upgrade={upgrade} count={MILESTONES.indexOf('follow')} />
      <State upgrade={upgrade} />
      <Facts
        items={[
          [t('upgrade.outage'), conversionSeconds !== undefined && format.duration(conversionSeconds * 1000)],
          [t('upgrade.copy'), copyLink],
          [t('upgrade.ended'), hasEnded(upgrade) && <Time key="end" value={upgrade.since} absolute />],
        ]}
      />
      <Findings upgrade={upgrade} />
    </>
  );
}

/** The cleanup also follows a failure, so it says nothing of how far the upgrade has got. */
function Milestones({ upgrade, count }: { upgrade: Upgrade; count: number }) {
  const { t } = useTranslation('database');
  if (hasEnded(upgrade) || upgrade.cancelling || upgrade.phase === 'CleaningUp') return null;
  const done = milestonesDone(upgrade);
  return (
    <ProgressStepper isCenterAligned aria-label={t('upgrade.progress')}>
      {MILESTONES.slice(0, count).map((name, index) => {
        const state = index < done ? 'success' : index === done ? 'info' : 'pending';
        const title = t(`upgrade.milestone.${name}`);
        return (
          <ProgressStep
            key={name}
            variant={state}
            isCurrent={index === done}
            aria-label={`${title}: ${t(`upgrade.state.${state}`)}`}
          >
            {title}
          </ProgressStep>
        );
      })}
    </ProgressStepper>
  );
}

function State({ upgrade }: { upgrade: Upgrade }) {
  const { t } = useTranslation('database');
  const { phase, message, problem, cancelling, replication } = upgrade;
  const hasPassed = phase === 'Succeeded' || phase === 'Rehearsed';
  const isStuck = Boolean(problem) || ['Blocked', 'Stalled', 'Unknown'].includes(replication?.state ?? '');
  const variant = phase === 'Failed' ? 'danger' : hasPassed ? 'success' : isStuck ? 'warning' : 'info';
  return (
    <Alert variant={variant} isInline component="p" title={cancelling ? t('upgrade.cancelling') : message}>
      {cancelling ? message : problem && !message.includes(problem.replace(/\.$/, '')) ? problem : undefined}
    </Alert>
  );
}

function Findings({ upgrade: { obstacles, warnings } }: { upgrade: Upgrade }) {
  const { t } = useTranslation('database');
  const list = (variant: 'warning' | 'info', title: string, texts: string[]) =>
    texts.length > 0 && (
      <Alert variant={variant} isInline isPlain component="p" title={title}>
        {texts.map((text, index) => (
          <p key={index} className="upm-message">
            <Message text={text} />
          </p>
        ))}
      </Alert>
    );
  return (
    <>
      {list('warning', t('upgrade.obstacles'), obstacles)}
      {list('info', t('upgrade.notes'), warnings)}
    </>
  );
}
