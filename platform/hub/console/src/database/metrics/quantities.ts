import { toLocalInput } from '../../shared/localTime';

import { withoutTotal } from './charts';

export type Quantity = 'bytes' | 'seconds' | 'timestamp' | 'count' | 'cores';

/** Prometheus' naming convention puts the unit at the end of a metric's name. */
export function quantityOf(name: string): Quantity {
  const base = withoutTotal(name);
  if (name.endsWith('_cpu_seconds_total')) return 'cores';
  if (base.endsWith('_timestamp_seconds')) return 'timestamp';
  if (base.endsWith('_seconds')) return 'seconds';
  return base.endsWith('_bytes') ? 'bytes' : 'count';
}

type Scale = [factor: number, suffix: string][];

const SCALES: Record<Exclude<Quantity, 'timestamp' | 'cores'>, Scale> = {
  bytes: [' B', ' KiB', ' MiB', ' GiB', ' TiB', ' PiB'].map((suffix, power) => [1024 ** power, suffix]),
  count: ['', 'k', 'M', 'G', 'T'].map((suffix, power) => [1000 ** power, suffix]),
  seconds: [
    [1e-6, ' µs'],
    [1e-3, ' ms'],
    [1, ' s'],
    [60, ' min'],
    [3600, ' h'],
    [86400, ' d'],
  ],
};

export function formatSample(value: number, quantity: Quantity, per: '' | '/s', digits = 3): string {
  if (quantity === 'timestamp') return toLocalInput(new Date(value * 1000).toISOString()).replace('T', ' ');
  if (quantity === 'cores') return String(Number(value.toPrecision(digits)));
  const scale = SCALES[quantity];
  const size = Math.abs(value) || 1;
  const [factor, suffix] = scale.filter(([limit]) => limit <= size).at(-1) ?? scale[0] ?? [1, ''];
  return `${Number((value / factor).toPrecision(digits))}${suffix}${per}`;
}

/** The steps of an axis, so that its labels are 256 MiB or 2 min rather than 238 MiB or 1.67 min. */
export const AXIS_STEPS: Partial<Record<Quantity, number[]>> = {
  bytes: Array.from({ length: 60 }, (_, power) => 2 ** (power - 4)),
  seconds: [
    ...[1e-6, 1e-5, 1e-4, 1e-3, 1e-2, 0.1, 1].flatMap((size) => [size, 2 * size, 5 * size]),
    ...[1, 60].flatMap((size) => [10, 15, 30, 60, 120, 300].map((times) => times * size)),
    ...[0.5, 1, 2, 5, 10, 30, 100, 365, 3650].map((days) => days * 86400),
  ],
};
