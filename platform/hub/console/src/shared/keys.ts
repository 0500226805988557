import type { QueryKey } from '@tanstack/react-query';

/** Identifies a UnitSet. It can be passed as the path of a request. */
export interface UnitSetRef {
  cluster: string;
  project: string;
  name: string;
}

/** The prefixes of all query keys. Append whatever else a query depends on. */
export const keys = {
  session: ['session'] as const,
  /** Refetched whenever the UnitSet or one of its objects changes. */
  unitSet: (ref: UnitSetRef, ...rest: unknown[]) => ['unitsets', ref.cluster, ref.project, ref.name, ...rest],
  /** For logs and metrics, which the stream does not announce. */
  telemetry: (ref: UnitSetRef, ...rest: unknown[]) => ['telemetry', ref.cluster, ref.project, ref.name, ...rest],
  /** Lists across UnitSets, refetched whenever any of them changes. */
  fleet: (...rest: unknown[]) => ['fleet', ...rest],
  projects: (...rest: unknown[]) => ['projects', ...rest],
  engines: (cluster: string, ...rest: unknown[]) => ['engines', cluster, ...rest],
  plugins: (cluster: string) => ['plugins', cluster],
  clusters: (...rest: unknown[]) => ['clusters', ...rest],
  /** It counts each cluster's databases. */
  clusterList: ['clusters', { list: true }] as const,
  users: (...rest: unknown[]) => ['users', ...rest],
  audit: (...rest: unknown[]) => ['audit', ...rest],
  tickets: (...rest: unknown[]) => ['tickets', ...rest],
  /** Workflows, approval rules and webhooks. */
  approvals: (...rest: unknown[]) => ['approvals', ...rest],
};

const everything = () => [
  ['unitsets'],
  keys.fleet(),
  keys.projects(),
  ['engines'],
  ['plugins'],
  keys.clusters(),
  keys.users(),
  keys.audit(),
  keys.tickets(),
  keys.approvals(),
];

/** Returns the prefixes of the queries that an event of the stream makes stale. */
export function staleKeys(eventKey: string): QueryKey[] {
  const [kind, cluster = '', project = '', name = ''] = eventKey.split('/');
  switch (kind) {
    case 'unitsets':
      return [
        keys.unitSet({ cluster, project, name }),
        keys.fleet(),
        keys.projects('list'),
        keys.plugins(cluster),
        keys.clusterList,
      ];
    case 'projects':
      return [keys.projects(), keys.fleet()];
    case 'engines':
    case 'plugins':
      return [keys.engines(cluster), keys.plugins(cluster)];
    case 'audit':
      return [keys.audit()];
    case 'tickets':
      return [keys.tickets()];
    case 'approvals':
      return [keys.approvals()];
    default:
      // Users' roles and a cluster's reachability affect every page.
      return everything();
  }
}
