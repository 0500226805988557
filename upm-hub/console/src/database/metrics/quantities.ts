import { withoutTotal } from './charts';

export type Quantity = 'bytes' | 'seconds' | 'timestamp' | 'count';

/** Prometheus' naming convention puts the unit at the end of a metric's name. */
export function quantityOf(name: string): Quantity {
  const base = withoutTotal(name);
  if (base.endsWith('_timestamp_seconds')) return 'timestamp';
  if (base.endsWith('_seconds')) return 'seconds';
  return base.endsWith('_bytes') ? 'bytes' : 'count';
}

type Scale = [factor: number, suffix: string][];

const SCALES: Record<Exclude<Quantity, 'timestamp'>, Scale> = {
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
  if (quantity === 'timestamp') return new Date(value * 1000).toISOString().slice(0, 16).replace('T', ' ') + 'Z';
  const scale = SCALES[quantity];
  const size = Math.abs(value) || 1;
  const [factor, suffix] = scale.filter(([limit]) => limit <= size).at(-1) ?? scale[0] ?? [1, ''];
  return `${Number((value / factor).toPrecision(digits))}${suffix}${per}`;
}

/** Steps of a byte axis, so that its labels are 256 MiB and 512 MiB rather than 238 MiB and 477 MiB. */
export const BYTE_STEPS = Array.from({ length: 60 }, (_, power) => 2 ** (power - 4));
