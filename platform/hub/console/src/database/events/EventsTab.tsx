import { Label } from '@patternfly/react-core';
import ArchiveIcon from '@patternfly/react-icons/dist/esm/icons/archive-icon';
import CogIcon from '@patternfly/react-icons/dist/esm/icons/cog-icon';
import ExchangeAltIcon from '@patternfly/react-icons/dist/esm/icons/exchange-alt-icon';
import HistoryIcon from '@patternfly/react-icons/dist/esm/icons/history-icon';
import InfoIcon from '@patternfly/react-icons/dist/esm/icons/info-icon';
import UserIcon from '@patternfly/react-icons/dist/esm/icons/user-icon';
import { useTranslation } from 'react-i18next';
import { listEvents, type Event, type EventPhase } from '../../api';
import { labelOf } from '../../forms/schema';
import { localZone, useFormat } from '../../shared/format';
import { keys } from '../../shared/keys';
import { useApi } from '../../shared/queries';
import { Empty, QueryState } from '../../shared/QueryState';
import { Section } from '../../shared/Section';
import { SearchBox } from '../../shared/Toolbar';
import { useDatabase } from '../context';
import { CompactSelect, Toggle } from '../controls';
import { useUrlSetting } from '../useUrlSetting';
import './events.css';
import { foldRuns } from './folding';
import { Message } from '../../shared/Message';

const ICONS = { failover: ExchangeAltIcon, operation: CogIcon, backup: ArchiveIcon, change: UserIcon, event: InfoIcon };

/** Kubernetes events don't change the UnitSet, so the stream may not announce them. */
const REFRESH_MILLIS = 15_000;

export default function EventsTab() {
  const { t, i18n } = useTranslation('database');
  const { path } = useDatabase();
  const query = useApi(keys.unitSet(path, 'events'), (signal) => listEvents({ path, signal }), {
    refetchInterval: REFRESH_MILLIS,
  });
  const [search, setSearch] = useUrlSetting('q');
  const [kind, setKind] = useUrlSetting('kind');
  const [severity, setSeverity] = useUrlSetting('severity');
  const titleOf = useEventTitle();
  const matches = (event: Event) =>
    (!kind || event.kind === kind) &&
    (!severity || event.severity === severity) &&
    [titleOf(event), event.title, event.message, event.object, event.user]
      .join(' ')
      .toLowerCase()
      .includes(search.trim().toLowerCase());
  const dayOf = (event: Event) => new Date(event.time).toLocaleDateString(i18n.language, { dateStyle: 'full' });
  const fold = (events: Event[]) => (search || kind || severity ? events : foldRuns(events));
  const timeline = (events: Event[]) =>
    [...new Set(events.map(dayOf))].map((day) => (
      <div key={day}>
        <h2 className="upm-db-day">{day}</h2>
        <ol className="upm-db-timeline">
          {fold(events.filter((event) => dayOf(event) === day)).map((entry, index) =>
            Array.isArray(entry) ? <FoldedEntries key={index} events={entry} /> : <Entry key={index} event={entry} />,
          )}
        </ol>
      </div>
    ));
  return (
    <Section>
      <div className="upm-db-toolbar">
        <SearchBox label={t('events.search')} value={search} onChange={setSearch} />
        <CompactSelect
          label={t('events.kindLabel')}
          value={kind}
          onChange={setKind}
          options={['', ...Object.keys(ICONS)].map((value) => ({ value, label: t(`events.kind.${value || 'all'}`) }))}
        />
        <Toggle
          label={t('events.onlyWarnings')}
          value={severity !== ''}
          onChange={(on) => setSeverity(on ? 'warning' : '')}
        />
        <span className="upm-subtle upm-small upm-db-end">{t('timesIn', { zone: localZone() })}</span>
      </div>
      <QueryState
        query={query}
        empty={
          <Empty title={t('events.none')} icon={HistoryIcon}>
            {t('events.noneHelp')}
          </Empty>
        }
      >
        {({ items }) =>
          items.some(matches) ? timeline(items.filter(matches)) : <Empty title={t('noMatches')} icon={HistoryIcon} />
        }
      </QueryState>
    </Section>
  );
}

/** The title of a change is its action in the audit log. Others are an identifier, such as a reason, or a phrase. */
function useEventTitle(): (event: Event) => string {
  const { t, i18n } = useTranslation('database');
  return ({ kind, title }) => {
    const operation = /^operation\.(.+)/.exec(title)?.[1];
    const key = [`events.change.${title}`, `operation.${operation}.title`].find((one) =>
      i18n.exists(one, { ns: 'database' }),
    );
    if (kind === 'change' && key) return t(key);
    return title.includes(' ') ? title.charAt(0).toUpperCase() + title.slice(1) : labelOf(operation ?? title);
  };
}

function FoldedEntries({ events }: { events: Event[] }) {
  const { t } = useTranslation('database');
  const warnings = events.filter(({ severity }) => severity === 'warning').length;
  return (
    <li className="upm-db-folded">
      <details>
        <summary>{t('events.folded', { total: events.length, warnings })}</summary>
        <ol className="upm-db-timeline">
          {events.map((event, index) => (
            <Entry key={index} event={event} />
          ))}
        </ol>
      </details>
    </li>
  );
}

function Entry({ event }: { event: Event }) {
  const { t, i18n } = useTranslation('database');
  const format = useFormat();
  const titleOf = useEventTitle();
  const Icon = ICONS[event.kind];
  const tone = event.severity === 'warning' ? 'yellow' : event.kind === 'event' ? 'grey' : 'blue';
  return (
    <li className={`upm-db-${tone}`}>
      <time dateTime={event.time} title={format.time(event.time)}>
        {new Date(event.time).toLocaleTimeString(i18n.language, { hourCycle: 'h23' })}
      </time>
      <span className="upm-db-marker" role="img" aria-label={t(`events.kind.${event.kind}`)}>
        <Icon />
      </span>
      <div>
        <div className="upm-row">
          <strong className="upm-break">{titleOf(event)}</strong>
          {event.severity === 'warning' && (
            <Label isCompact color="yellow">
              {t('health.warning')}
            </Label>
          )}
          {event.user && (
            <Label isCompact color="blue">
              {t('events.by', { user: event.user })}
            </Label>
          )}
          <span className="upm-subtle upm-small upm-break">
            {[
              event.object,
              (event.count ?? 1) > 1 && t('events.times', { times: event.count }),
              event.millis !== undefined && t('events.took', { duration: format.duration(event.millis) }),
            ]
              .filter(Boolean)
              .join(' · ')}
          </span>
        </div>
        {event.message && (
          <p className="upm-message">
            <Message text={event.message} />
          </p>
        )}
        {event.phases && event.phases.length > 0 && <Phases phases={event.phases} />}
      </div>
    </li>
  );
}

/** Shows the phases of a failover as a waterfall. */
function Phases({ phases }: { phases: EventPhase[] }) {
  const { t } = useTranslation('database');
  const format = useFormat();
  const sum = (some: EventPhase[]) => some.reduce((total, { millis }) => total + millis, 0);
  const share = (millis: number) => `${(100 * millis) / (sum(phases) || 1)}%`;
  return (
    <ol className="upm-db-phases" aria-label={t('events.phases')}>
      {phases.map(({ name, millis }, index) => (
        <li key={index}>
          <span>{labelOf(name)}</span>
          <span className="upm-db-track">
            <span style={{ marginInlineStart: share(sum(phases.slice(0, index))), width: share(millis) }} />
          </span>
          <span>{format.duration(millis)}</span>
        </li>
      ))}
    </ol>
  );
}
