import { useTranslation } from 'react-i18next';
import type { Permission } from '../api';
import { usePermissions, useProjects } from './queries';

/** What the user may do in a whole cluster, and in which projects. */
export function useAccess(cluster?: string) {
  const { t } = useTranslation();
  const permissions = usePermissions(cluster);
  const projects = useProjects();
  const can = (permission: Permission) => permissions.data?.permissions.includes(permission) ?? false;
  return {
    isPending: permissions.isPending || projects.isPending,
    can,
    /** For an ActionButton's disabledReason. */
    lacks: (permission: Permission) => !can(permission) && t(`needs.${permission}`),
    projectsWith: (permission: Permission) =>
      projects.data?.items.filter((project) => project.permissions.includes(permission)) ?? [],
  };
}
