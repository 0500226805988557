import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { chartData, defaultSelection, defaultVariant, listMetrics, TOTAL, type Series } from './charts';
import { formatSample, quantityOf } from './quantities';

const series = (name: string, values: Series['values'], labels = {}, rate = false) => ({
  name,
  labels,
  help: '',
  rate,
  values,
});

const units = [
  {
    unit: 'a',
    timestamps: [10, 20],
    series: [series('x_sessions', [1, null], { state: 'idle' }), series('x_sessions', [2, null], { state: 'active' })],
  },
  { unit: 'b', timestamps: [15], series: [series('x_sessions', [5], { state: 'idle' })] },
];

it('draws one line for each unit on one time axis, with gaps only for missing samples', () => {
  expect(chartData(units, 'x_sessions', TOTAL)).toEqual({
    timestamps: [10, 15, 20],
    lines: [
      { unit: 'a', values: [3, undefined, null] },
      { unit: 'b', values: [undefined, 5, undefined] },
    ],
  });
  expect(chartData(units, 'x_sessions', 'state=active').lines).toEqual([{ unit: 'a', values: [2, undefined, null] }]);
});

it('adds up counts, but not sizes', () => {
  const heap = [series('x_heap_bytes', [1], { kind: 'used' }), series('x_heap_bytes', [9], { kind: 'limit' })];
  const metrics = listMetrics([...units, { unit: 'c', timestamps: [10], series: heap }]);
  expect(metrics.map(defaultVariant)).toEqual(['kind=used', TOTAL]);
});

it("prefers the users' transactions to a count that includes UPM's checks", () => {
  const both = ['x_transactions_total', 'x_user_transactions_total'].map((name) => series(name, [1], {}, true));
  expect(defaultSelection(listMetrics([{ unit: 'a', timestamps: [10], series: both }]))[0]).toBe(
    'x_user_transactions_total',
  );
});

it.each([
  ['mysql', ['mysql_queries_total', 'mysql_threads_connected']],
  ['postgresql', [expect.stringMatching(/^postgresql_.*transactions_total$/), 'postgresql_sessions']],
  ['kafka', ['kafka_records_in_total', 'kafka_connections']],
  ['redis', ['redis_commands_total', 'redis_clients']],
])('starts with the load and the connections of %s', (engine, expected) => {
  const reference = readFileSync(`../../../docs/reference/${engine}.md`, 'utf8');
  const metrics = [...reference.matchAll(/^\| `(\w+)` \| (gauge|counter) \|/gm)].map(([, name = '', type]) => ({
    name,
    help: '',
    rate: type === 'counter',
    variants: [],
  }));
  const selection = defaultSelection(metrics);
  expect(selection.slice(0, 2)).toEqual(expected);
  expect(selection).toHaveLength(8);
});

it.each([
  ['x_sent_bytes_total', 1536, '/s', '1.5 KiB/s'],
  ['x_lag_seconds', 0, '', '0 s'],
  ['x_cpu_seconds_total', 0.0246, '/s', '0.0246'],
  ['x_lag_seconds', 0.0042, '', '4.2 ms'],
  ['x_uptime_seconds', 7200, '', '2 h'],
  ['x_queries_total', 12345, '/s', '12.3k/s'],
  ['x_queries_total', 0.25, '/s', '0.25/s'],
  ['x_expiry_timestamp_seconds', new Date(2027, 0, 2).getTime() / 1000, '', '2027-01-02 00:00'],
] as const)('formats %s at %d', (name, value, per, text) => {
  expect(formatSample(value, quantityOf(name), per)).toBe(text);
});
