import { useTranslation } from 'react-i18next';
import { useQueries } from '@tanstack/react-query';
import type { Permission } from '../api';
import { useClusterDenial } from './clusters';
import { permissionsQuery, usePermissions, useProjects } from './queries';

/** What the user may do in a whole cluster, and in which projects. */
export function useAccess(cluster?: string) {
  const { t } = useTranslation();
  const permissions = usePermissions(cluster);
  const projects = useProjects();
  const unreachable = useClusterDenial()(cluster);
  const can = (permission: Permission) => permissions.data?.permissions.includes(permission) ?? false;
  return {
    isPending: permissions.isPending || projects.isPending,
    can,
    /** For an ActionButton's disabledReason. */
    lacks: (permission: Permission) => unreachable || (!can(permission) && t(`needs.${permission}`)),
    projectsWith: (permission: Permission) =>
      projects.data?.items.filter((project) => project.permissions.includes(permission)) ?? [],
  };
}

/** Whether the user has a permission in the whole of any cluster. */
export function useCanInAnyCluster(permission: Permission): boolean {
  const { isPending, can, projectsWith } = useAccess();
  const clusterDenial = useClusterDenial();
  const inOwnCluster = can(permission);
  const candidates = isPending || inOwnCluster ? [] : [...new Set(projectsWith('view').map(({ cluster }) => cluster))];
  const others = useQueries({
    queries: candidates.filter((cluster) => !clusterDenial(cluster)).map((cluster) => permissionsQuery(cluster)),
  });
  return inOwnCluster || others.some(({ data }) => data?.permissions.includes(permission));
}
