import type { UnitSetDetail, UnitStatus } from '../../api';

export interface Step {
  name: 'volumes' | 'pods' | 'restore' | 'engines' | 'topology';
  done: number;
  total: number;
}

/** Whether the database is on its way up. Its problems are then expected, and are shown as progress. */
export function isStarting({ row }: UnitSetDetail): boolean {
  return row.health === 'changing' && (row.state === 'Starting' || row.readyUnits === 0);
}

const FIRST_START_MILLIS = 600_000;

/** spec.restoreFrom remains after the restore. It only counts for a set that has been starting since its creation. */
export function isRestore({ spec, row, status }: UnitSetDetail): boolean {
  const isFirstStart = Date.parse(row.since ?? row.created) - Date.parse(row.created) < FIRST_START_MILLIS;
  return spec.restoreFrom !== undefined && (isFirstStart || status.calls.length > 0);
}

export function startupSteps(detail: UnitSetDetail): Step[] {
  const { units, topologies, subject } = detail.status;
  const count = (name: Step['name'], isDone: (unit: UnitStatus) => boolean): Step => ({
    name,
    done: Math.min(units.filter(isDone).length, subject.wantedUnits),
    total: subject.wantedUnits,
  });
  const hasVolumes = units.length === 0 || units.some((unit) => unit.volumes.length > 0);
  const steps: (Step | false)[] = [
    count('pods', (unit) => unit.node !== ''),
    hasVolumes &&
      count('volumes', ({ volumes }) => volumes.length > 0 && volumes.every(({ phase }) => phase === 'Bound')),
    isRestore(detail) && { name: 'restore', done: Number(subject.readyUnits > 0), total: 1 },
    count('engines', (unit) => unit.ready),
    topologies.length > 0 && { name: 'topology', done: Number(topologies.every(({ ready }) => ready)), total: 1 },
  ];
  return steps.filter((step) => step !== false);
}
