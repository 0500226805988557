export interface Series {
  name: string;
  labels: Record<string, string>;
  help: string;
  rate: boolean;
  values: (number | null)[];
}

export interface UnitSamples {
  unit: string;
  timestamps: number[];
  series: Series[];
}

/** One metric of all units. A variant is one combination of its labels, such as state=idle. */
export interface Metric {
  name: string;
  help: string;
  rate: boolean;
  variants: string[];
}

/** A null is a missing sample, and draws a gap. An undefined is a time at which only other units were sampled. */
export type Sample = number | null | undefined;

export interface ChartData {
  timestamps: number[];
  lines: { unit: string; values: Sample[] }[];
}

/** The variant that adds up all others. */
export const TOTAL = '';

function variantOf(series: Series): string {
  return Object.entries(series.labels)
    .map(([key, value]) => `${key}=${value}`)
    .sort()
    .join(', ');
}

export function listMetrics(units: UnitSamples[]): Metric[] {
  const metrics = new Map<string, Metric>();
  for (const series of units.flatMap((unit) => unit.series)) {
    const metric = metrics.get(series.name) ?? {
      name: series.name,
      help: series.help,
      rate: series.rate,
      variants: [],
    };
    const variant = variantOf(series);
    if (variant && !metric.variants.includes(variant)) metric.variants.push(variant);
    metrics.set(series.name, metric);
  }
  return [...metrics.values()]
    .map((metric) => ({ ...metric, variants: [...metric.variants].sort() }))
    .sort((a, b) => a.name.localeCompare(b.name));
}

/** Rates and counts add up. Sizes and ages may not: their labels can be "used" and "limit". */
export function defaultVariant(metric: Metric): string {
  const addsUp = metric.rate || !/_(bytes|seconds|age|info|status|code)$/.test(metric.name);
  if (addsUp || (metric.name.endsWith('_bytes') && metric.variants[0]?.startsWith('database='))) return TOTAL;
  return metric.variants.find((variant) => /=(data|used)$/.test(variant)) ?? metric.variants[0] ?? TOTAL;
}

export function timeAxis(units: UnitSamples[]): number[] {
  return [...new Set(units.flatMap((unit) => unit.timestamps))].sort((a, b) => a - b);
}

/** Returns one line for each unit that has the metric, on the time axis of all units. */
export function chartData(units: UnitSamples[], name: string, variant: string): ChartData {
  const timestamps = timeAxis(units);
  const lines = units.flatMap((unit) => {
    const matching = unit.series.filter(
      (one) => one.name === name && (variant === TOTAL || variantOf(one) === variant),
    );
    if (matching.length === 0) return [];
    const sums = new Map(unit.timestamps.map((time, index) => [time, sumAt(matching, index)]));
    return [{ unit: unit.unit, values: timestamps.map((time) => sums.get(time)) }];
  });
  return { timestamps, lines };
}

function sumAt(series: Series[], index: number): number | null {
  const known = series.map((one) => one.values[index]).filter((value) => typeof value === 'number');
  return known.length === 0 ? null : known.reduce((sum, value) => sum + value, 0);
}

export function summarize(values: Sample[]): { latest: number; minimum: number; maximum: number } | undefined {
  const known = values.filter((value) => typeof value === 'number');
  const latest = known.at(-1);
  return latest === undefined ? undefined : { latest, minimum: Math.min(...known), maximum: Math.max(...known) };
}

/** What a DBA looks at first, in the words that all engines use. The earlier pattern of a topic wins. */
const TOPICS: { rate: boolean; patterns: RegExp[] }[] = [
  {
    rate: true,
    patterns: [
      /_user_transactions$/,
      /_queries$/,
      /_transactions$/,
      /_commands$/,
      /_records_in$/,
      /_(requests|operations|proposals)/,
    ],
  },
  { rate: false, patterns: [/_connected$/, /_connections$/, /_sessions$/, /_clients$/] },
  { rate: true, patterns: [/^upm_container_cpu_seconds$/] },
  { rate: false, patterns: [/^upm_container_memory_bytes$/] },
  { rate: false, patterns: [/_blocked/, /_lock_.*waits$/] },
  { rate: false, patterns: [/^upm_replication_lag_seconds$/, /_lag_/] },
  { rate: false, patterns: [/^upm_volume_available_bytes$/] },
  { rate: true, patterns: [/_(sent|client|traffic)_bytes$/, /_written_bytes$/, /_bytes$/] },
  { rate: false, patterns: [/_(used|data|heap|table|store)_bytes$/, /^(?!upm_).*_bytes$/] },
  { rate: true, patterns: [/_slow_/, /_deadlocks$/, /_(failed|rejected|errors?|failures)(_|$)/] },
  { rate: false, patterns: [/^upm_engine_ready$/] },
];
const DEFAULT_CHARTS = 8;

/** Chooses the first charts without knowing the engine. Topics that it lacks are replaced by its other metrics. */
export function defaultSelection(metrics: Metric[]): string[] {
  const candidates = metrics
    .filter((metric) => !/_(max|limit|uptime|timestamp|info)(_|$)/.test(metric.name))
    .sort((a, b) => a.name.length - b.name.length);
  const byTopic = TOPICS.flatMap(({ rate, patterns }) =>
    patterns
      .flatMap((pattern) => candidates.filter((one) => one.rate === rate && pattern.test(withoutTotal(one.name))))
      .slice(0, 1),
  );
  const others = candidates.filter((metric) => !metric.name.startsWith('upm_'));
  return [...new Set([...byTopic, ...others].map((metric) => metric.name))].slice(0, DEFAULT_CHARTS);
}

export function withoutTotal(name: string): string {
  return name.replace(/_total$/, '');
}

export function searchMetrics(metrics: Metric[], search: string): Metric[] {
  const words = search.toLowerCase().split(/\s+/).filter(Boolean);
  return metrics.filter((metric) =>
    words.every((word) => `${metric.name} ${metric.help}`.toLowerCase().includes(word)),
  );
}
