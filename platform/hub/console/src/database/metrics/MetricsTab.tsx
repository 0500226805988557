import { Button } from '@patternfly/react-core';
import ChartLineIcon from '@patternfly/react-icons/dist/esm/icons/chart-line-icon';
import { useQueries } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { getMetrics, type Metrics } from '../../api';
import { keys } from '../../shared/keys';
import { useLoad } from '../../shared/load';
import { Empty, Loading } from '../../shared/QueryState';
import { Section } from '../../shared/Section';
import { SearchBox } from '../../shared/Toolbar';
import { useDatabase } from '../context';
import { CompactSelect, UnitErrors } from '../controls';
import { UnitPicker, useSelectedUnits } from '../UnitPicker';
import { useUrlSetting } from '../useUrlSetting';
import { ChartCard } from './ChartCard';
import { defaultSelection, listMetrics, searchMetrics } from './charts';
import './metrics.css';
import { localZone } from '../../shared/format';

/** The agents keep the first range. The others need Prometheus. */
const RANGES = ['15m', '1h', '6h', '24h', '168h'] as const;
const REFRESH_MILLIS = 15_000;
const PAGE = 12;

function combine(results: { data?: Metrics & { unit: string }; error: Error | null; isPending: boolean }[]) {
  const samples = results.flatMap(({ data }) => data ?? []);
  return {
    samples,
    metrics: listMetrics(samples),
    errors: results.map(({ data, error }) => error?.message ?? data?.message),
    isPending: results.some(({ isPending }) => isPending),
  };
}

function useMetrics(units: string[], range: string) {
  const { path } = useDatabase();
  return useQueries({
    queries: units.map((unit) => ({
      queryKey: keys.telemetry(path, 'metrics', unit, range),
      queryFn: async ({ signal }: { signal: AbortSignal }) => ({
        ...(await getMetrics({ path: { ...path, unit }, query: { range }, signal })).data,
        unit,
      }),
      refetchInterval: REFRESH_MILLIS,
      gcTime: 60_000,
    })),
    combine,
  });
}

export default function MetricsTab() {
  const { t } = useTranslation('database');
  const [units, setUnits] = useSelectedUnits(9);
  const [range, setRange] = useUrlSetting('range', RANGES[0]);
  const [search, setSearch] = useUrlSetting('q');
  const [pinnedText, setPinned] = useUrlSetting('charts');
  const [scope, setScope] = useUrlSetting('show', 'pinned');
  const [limit, setLimit] = useState(PAGE);
  const { samples, metrics, errors, isPending } = useMetrics(units, range);
  const { row } = useDatabase().detail;
  const load = useLoad([row])(row);
  const agentOnly = samples.some(({ source }) => source === 'agent');
  // A lone comma stands for no charts, since an empty text stands for the default ones.
  const pinned = pinnedText ? pinnedText.split(',').filter(Boolean) : defaultSelection(metrics);
  const togglePin = (name: string) =>
    setPinned((pinned.includes(name) ? pinned.filter((other) => other !== name) : [...pinned, name]).join(',') || ',');
  const listed =
    search.trim() || scope === 'all'
      ? searchMetrics(metrics, search)
      : pinned.flatMap((name) => metrics.filter((metric) => metric.name === name));
  if (units.length === 0) return <Empty title={t('unit.none')} />;
  return (
    <>
      <Section>
        <UnitPicker selected={units} onChange={setUnits} />
        <div className="upm-db-toolbar">
          <SearchBox label={t('metrics.search')} value={search} onChange={setSearch} />
          <CompactSelect
            label={t('metrics.scope')}
            value={search.trim() ? 'all' : scope}
            onChange={(next) => {
              setScope(next);
              if (next === 'pinned') setSearch('');
            }}
            options={[
              { value: 'pinned', label: t('metrics.pinned') },
              { value: 'all', label: t('metrics.all', { total: metrics.length }) },
            ]}
          />
          <CompactSelect
            label={t('metrics.rangeLabel')}
            value={range}
            onChange={setRange}
            options={RANGES.map((value, index) => ({
              value,
              label: t(`metrics.range.${value}`),
              disabled: agentOnly && index > 0,
            }))}
          />
          {agentOnly && <span className="upm-subtle upm-small">{t('metrics.agentOnly')}</span>}
          <span className="upm-subtle upm-small upm-db-end">{t('timesIn', { zone: localZone() })}</span>
        </div>
        <UnitErrors units={units} errors={errors} />
      </Section>
      <div className="upm-db-charts">
        {listed.slice(0, limit).map((metric) => (
          <ChartCard
            key={metric.name}
            metric={metric}
            samples={samples}
            usage={
              { upm_container_cpu_seconds_total: load?.cpu, upm_container_memory_bytes: load?.memory }[metric.name]
            }
            pinned={pinned.includes(metric.name)}
            onTogglePin={() => togglePin(metric.name)}
          />
        ))}
      </div>
      {listed.length > limit && (
        <Button variant="link" onClick={() => setLimit(limit + PAGE)}>
          {t('showMore', { remaining: listed.length - limit })}
        </Button>
      )}
      {listed.length === 0 && isPending && <Loading />}
      {listed.length === 0 && !isPending && (
        <Empty title={t(metrics.length > 0 ? 'noMatches' : 'metrics.none')} icon={ChartLineIcon}>
          {metrics.length === 0 && t('metrics.noneHelp')}
        </Empty>
      )}
    </>
  );
}
