import { Label } from '@patternfly/react-core';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import type { DatabaseProblem } from '../api';
import { LastSeen } from '../shared/ClusterChoice';
import { useHasManyClusters } from '../shared/clusters';
import { ConcernList } from '../shared/ConcernList';
import { HealthLabel } from '../shared/HealthLabel';
import { LinkButton } from '../shared/LinkButton';
import { databasePath } from '../shared/paths';
import { Time } from '../shared/Time';
import { Message } from '../shared/Message';

const SHOWN_CONCERNS = 1;

export function ProblemRow({ problem: { unitSet, writable, concerns } }: { problem: DatabaseProblem }) {
  const { t } = useTranslation();
  const manyClusters = useHasManyClusters();
  const further = concerns.slice(SHOWN_CONCERNS);
  return (
    <li className="upm-problem" data-health={unitSet.stale ? 'stopped' : unitSet.health}>
      <div className="upm-stack upm-tight">
        <div>
          <h3>
            <Link to={databasePath(unitSet)}>{unitSet.name}</Link>
          </h3>
          <p className="upm-subtle upm-small upm-break">
            {manyClusters && `${unitSet.cluster} / `}
            {unitSet.project} · {unitSet.engine} {unitSet.version}
          </p>
          {unitSet.stale && <LastSeen cluster={unitSet.cluster} />}
          {unitSet.since && concerns.length === 0 && (
            <p className="upm-subtle upm-small">
              {t('concern.since')} <Time value={unitSet.since} />
            </p>
          )}
        </div>
        <div className="upm-row">
          <HealthLabel health={unitSet.health} stale={unitSet.stale} />
          <Label variant="outline" color={writable === 'no' ? 'red' : 'grey'}>
            {t(`overview.writable.${writable}`)}
          </Label>
        </div>
      </div>
      <div className="upm-stack upm-tight">
        {concerns.length > 0 ? (
          <ConcernList concerns={concerns.slice(0, SHOWN_CONCERNS)} />
        ) : (
          <p className="upm-message">
            <Message text={unitSet.message} />
          </p>
        )}
        {further.length > 0 && (
          <details>
            <summary>{t('overview.further', { number: further.length })}</summary>
            <ConcernList concerns={further} />
          </details>
        )}
      </div>
      <div className="upm-row">
        <LinkButton variant="secondary" size="sm" to={databasePath(unitSet)}>
          {t('overview.investigate')}
        </LinkButton>
        <LinkButton variant="link" size="sm" to={databasePath(unitSet, 'logs')}>
          {t('overview.logs')}
        </LinkButton>
      </div>
    </li>
  );
}
