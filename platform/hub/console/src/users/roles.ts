import type { Permission, Role } from '../api';

export const ROLES: Role[] = ['viewer', 'operator', 'developer', 'owner', 'admin'];

/** Returns the fewest roles that explain a user's permissions in a project. */
export function rolesOf(permissions: Permission[]): Role[] {
  if (permissions.includes('own')) return [permissions.includes('grantRoles') ? 'admin' : 'owner'];
  const roles: Role[] = [];
  if (permissions.includes('operate')) roles.push('operator');
  if (permissions.includes('develop')) roles.push('developer');
  return roles.length === 0 && permissions.includes('view') ? ['viewer'] : roles;
}
