import { listUnitSets } from '../api';
import { buildFilter } from '../shared/filter';
import { keys } from '../shared/keys';
import { useApi, useWorkflows } from '../shared/queries';

/** Lists the databases of a project, up to the largest page. */
export function useProjectDatabases(cluster: string, project: string) {
  const query = { filter: buildFilter('', { cluster, project }), sort: 'name', limit: 500 };
  return useApi(keys.fleet('unitsets', query), (signal) => listUnitSets({ query, signal }), {
    enabled: cluster !== '' && project !== '',
  });
}

/** Returns undefined while it is loading, and if the workflow was deleted. */
export const useWorkflow = (name: string) => useWorkflows().data?.items.find((workflow) => workflow.name === name);
