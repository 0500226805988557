import type { Engine } from '../api';

/** Returns undefined for the standard edition. */
export const findEdition = ({ editions }: Engine, name: unknown) => editions?.find((one) => one.name === name);

/** Returns the release series of an edition. Those that no edition lists belong to the standard one. */
export function seriesOfEdition(engine: Engine, name: unknown): Engine['series'] {
  const edition = findEdition(engine, name);
  return engine.series.filter((one) => engine.editions?.find(({ series }) => series.includes(one.name)) === edition);
}
