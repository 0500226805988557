import { listBackups, listUnitSets } from '../api';
import { readAllPages } from '../projects/orphans';
import { buildFilter } from '../shared/filter';
import { keys, type UnitSetRef } from '../shared/keys';
import { useApi, useWorkflows } from '../shared/queries';

/** Lists the databases of a project, up to the largest page. */
export function useProjectDatabases(cluster: string, project: string) {
  const query = { filter: buildFilter('', { cluster, project }), sort: 'name', limit: 500 };
  return useApi(keys.fleet('unitsets', query), (signal) => listUnitSets({ query, signal }), {
    enabled: cluster !== '' && project !== '',
  });
}

/** Lists the backups of all databases that have had a name. */
export const useBackupsOfName = (path: UnitSetRef) =>
  useApi(
    keys.unitSet(path, 'all-backups'),
    async (signal) => ({
      data: await readAllPages((cursor) => listBackups({ path, query: { cursor, limit: 500 }, signal })),
    }),
    { enabled: Object.values(path).every(Boolean) },
  );

/** Returns undefined while it is loading, and if the workflow was deleted. */
export const useWorkflow = (name: string) => useWorkflows().data?.items.find((workflow) => workflow.name === name);
