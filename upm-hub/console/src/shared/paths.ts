import type { UnitSetRef } from './keys';

const join = (...segments: string[]) => `/${segments.map(encodeURIComponent).join('/')}`;

/** Returns the console's path of a database, or of one of its tabs. */
export const databasePath = ({ cluster, project, name }: UnitSetRef, ...tab: string[]) =>
  join('databases', cluster, project, name, ...tab);

export const projectPath = (cluster: string, project: string) => join('projects', cluster, project);
