import { Button } from '@patternfly/react-core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useNavigate } from 'react-router';
import type { Concern, Status } from '../../api';
import { ConcernList } from '../../shared/ConcernList';
import { databasePath } from '../../shared/paths';
import { Section } from '../../shared/Section';
import { useDatabase } from '../context';
import { RemedyButton } from '../RemedyButton';

const TONES = { down: 'red', degraded: 'red', warning: 'yellow', changing: 'blue', stopped: 'grey', healthy: 'blue' };

/** Each of hundreds of declared databases may have a problem. */
const SHOWN_AT_FIRST = 20;

/** Shows the problems and what is awaited, each with buttons for what its hint suggests. */
export function Concerns() {
  const { t } = useTranslation('database');
  const { row, status } = useDatabase().detail;
  const [showsAll, setShowsAll] = useState(false);
  const all = [status, ...(status.proxy ? [status.proxy] : [])].flatMap((owner) =>
    owner.concerns.map((concern) => ({ concern, proxy: owner === status ? undefined : owner })),
  );
  const calm = row.health === 'changing' || row.health === 'stopped';
  const problems = all.filter(({ concern }) => concern.condition !== 'waiting');
  const waits = all.filter(({ concern }) => concern.condition === 'waiting');
  // The reason of a wait is the awaited state, which would read like a fact on its own.
  const worded = (concern: Concern): Concern =>
    concern.condition === 'waiting' && concern.reason
      ? {
          ...concern,
          reason: '',
          message: `${t('summary.until', { state: concern.reason })}\n${concern.message}`.trim(),
        }
      : concern;
  const section = (title: string, tone: string, items: typeof all) =>
    items.length > 0 && (
      <div className={`upm-db-accent upm-db-${tone}`}>
        <Section title={title}>
          {(showsAll ? items : items.slice(0, SHOWN_AT_FIRST)).map(({ concern, proxy }, index) => (
            <div key={index} className="upm-db-concern">
              <ConcernList concerns={[worded(concern)]} />
              <div className="upm-row">{proxy ? <ProxyButton proxy={proxy} /> : <Remedies concern={concern} />}</div>
            </div>
          ))}
          {!showsAll && items.length > SHOWN_AT_FIRST && (
            <Button variant="link" isInline onClick={() => setShowsAll(true)}>
              {t('common.showAll', { total: items.length })}
            </Button>
          )}
        </Section>
      </div>
    );
  return (
    <>
      {section(calm ? t(`health.${row.health}`) : t('summary.problems'), TONES[row.health], problems)}
      {section(t('summary.waiting'), problems.length > 0 ? 'blue' : TONES[row.health], waits)}
    </>
  );
}

function ProxyButton({ proxy }: { proxy: Status }) {
  const { t } = useTranslation('database');
  const { path } = useDatabase();
  const navigate = useNavigate();
  return (
    <Button
      variant="secondary"
      size="sm"
      onClick={() => void navigate(databasePath({ ...path, name: proxy.subject.name }))}
    >
      {t('remedy.proxy')}
    </Button>
  );
}

function Remedies({ concern }: { concern: Concern }) {
  return (concern.remedies ?? [{ page: 'events' as const }]).map((remedy, index) => (
    <RemedyButton key={index} remedy={remedy} />
  ));
}
