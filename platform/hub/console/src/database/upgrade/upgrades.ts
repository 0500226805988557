import type { EngineSeries, Upgrade } from '../../api';

export const hasEnded = ({ phase }: Upgrade) => phase === 'Succeeded' || phase === 'Failed';

export const isRunning = (upgrade?: Upgrade) => upgrade !== undefined && !hasEnded(upgrade);

export const MILESTONES = ['check', 'restore', 'convert', 'follow', 'cutover', 'finish'] as const;

/** Returns how many of the milestones are behind an upgrade that is running. */
export function milestonesDone({ phase, stage, copy }: Pick<Upgrade, 'phase' | 'stage' | 'copy'>): number {
  if (phase === 'Checking' || phase === 'Publishing') return 0;
  if (phase === 'Restoring') return 1;
  if (phase === 'Preparing' || phase === 'Converting' || phase === 'Verifying') return 2;
  if (phase === 'Rehearsed' || phase === 'Expanding') return 3;
  // The writes return to the set at the end of the finish.
  return copy.writer || stage === 'Finish' ? 5 : 4;
}

const numbersOf = (version: string) => /\d+(?:\.\d+)*/.exec(version)?.[0].split('.').map(Number) ?? [];

function isBefore(version: string, other: string): boolean {
  const [first, second] = [numbersOf(version), numbersOf(other)];
  const differences = (first.length > second.length ? first : second).map((_, i) => (first[i] ?? 0) - (second[i] ?? 0));
  return (differences.find((difference) => difference !== 0) ?? 0) < 0;
}

/** Whether a typed version is in a later release series than the current one. */
export function isLaterSeries(series: EngineSeries[], current: string, typed: string): boolean {
  const seriesOf = (version: string) =>
    series.find(({ since, until }) => !isBefore(version, since) && isBefore(version, until));
  return isBefore(current, typed) && ![undefined, seriesOf(current)].includes(seriesOf(typed));
}
