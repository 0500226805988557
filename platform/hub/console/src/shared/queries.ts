import {
  keepPreviousData,
  QueryClient,
  queryOptions,
  useQuery,
  type QueryKey,
  type UseQueryOptions,
} from '@tanstack/react-query';
import {
  getEngine,
  getPermissions,
  getSession,
  listBackupStores,
  listClusters,
  listEngines,
  listPlugins,
  listProjects,
  listStorageClasses,
  listTickets,
  listWorkflows,
  type ListTicketsData,
} from '../api';
import { client } from '../api/client.gen';
import { keys, staleKeys } from './keys';
import { toApiError, type ApiError } from './problem';

declare module '@tanstack/react-query' {
  interface Register {
    defaultError: ApiError;
  }
}

export const queryClient = new QueryClient({
  defaultOptions: {
    queries: {
      // The stream announces changes, also those that happened while the tab was hidden.
      staleTime: 10_000,
      refetchOnWindowFocus: false,
      networkMode: 'always',
      retry: (failures, error) => failures < 1 && error.status === 0,
    },
    // A mutation's variables and results can be passwords, so they are not cached.
    mutations: { networkMode: 'always', gcTime: 0 },
  },
});

client.setConfig({ headers: { 'X-Requested-With': 'upm-console' } });
client.interceptors.error.use((error, response: Response | undefined, request) => {
  if (request?.signal.aborted) return error;
  if (response?.status === 401 && !new URL(response.url).pathname.includes('/v1/session')) {
    void queryClient.invalidateQueries({ queryKey: keys.session }, { cancelRefetch: false });
  }
  return toApiError(error, response?.status);
});

/**
 * Reads from the API:
 * `useApi(keys.unitSet(path, 'events'), (signal) => listEvents({ path, signal }))`.
 */
export function useApi<T>(
  queryKey: QueryKey,
  request: (signal: AbortSignal) => Promise<{ data: T }>,
  options: Omit<UseQueryOptions<T>, 'queryKey' | 'queryFn'> = {},
) {
  return useQuery<T>({ queryKey, queryFn: async ({ signal }) => (await request(signal)).data, ...options });
}

/** Refetches what is on screen, without waiting for the stream. */
export function refreshAll() {
  staleKeys('all').forEach((queryKey) => void queryClient.invalidateQueries({ queryKey }));
}

export const useSession = () => useApi(keys.session, (signal) => getSession({ signal }), { staleTime: Infinity });

export const useClusters = () => useApi(keys.clusterList, (signal) => listClusters({ signal }));

export const permissionsQuery = (cluster?: string, project?: string) =>
  queryOptions({
    queryKey: keys.users('permissions', cluster, project),
    queryFn: async ({ signal }) => (await getPermissions({ query: { cluster, project }, signal })).data,
  });

export const usePermissions = (cluster?: string, project?: string) => useQuery(permissionsQuery(cluster, project));

export const useProjects = () => useApi(keys.projects('list'), (signal) => listProjects({ signal }));

export const useTickets = (query: ListTicketsData['query']) =>
  useApi(keys.tickets('list', query), (signal) => listTickets({ query, signal }), {
    placeholderData: keepPreviousData,
  });

/** The newest tickets that the user can approve or review now. */
export const useAwaitingTickets = () => useTickets({ view: 'awaiting', limit: 5 });

export const useWorkflows = () => useApi(keys.approvals('workflows'), (signal) => listWorkflows({ signal }));

export const useEngines = (cluster: string) =>
  useApi(keys.engines(cluster), (signal) => listEngines({ path: { cluster }, signal }), { enabled: cluster !== '' });

export const useEngine = (cluster: string, engine: string, pluginVersion?: string) =>
  useApi(
    keys.engines(cluster, engine, pluginVersion),
    (signal) => getEngine({ path: { cluster, engine }, query: { pluginVersion }, signal }),
    { enabled: engine !== '' },
  );

export const usePlugins = (cluster: string) =>
  useApi(keys.plugins(cluster), (signal) => listPlugins({ path: { cluster }, signal }), { enabled: cluster !== '' });

export const useStorageClasses = (cluster: string) =>
  useApi(keys.clusters(cluster, 'storage-classes'), (signal) => listStorageClasses({ path: { cluster }, signal }));

export const useBackupStores = (cluster: string, project: string) =>
  useApi(
    keys.projects(cluster, project, 'backup-stores'),
    (signal) => listBackupStores({ path: { cluster, project }, signal }),
    { enabled: project !== '' },
  );
