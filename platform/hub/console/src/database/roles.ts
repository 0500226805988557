import { useTranslation } from 'react-i18next';

/** Returns the name of a unit's role. A role that only one engine has keeps the plugin's word. */
export function useRoleName(): (role: string) => string {
  const { t, i18n } = useTranslation('database');
  return (role) => {
    const key = `role.${role.toLowerCase()}`;
    return role && i18n.exists(key, { ns: 'database' }) ? t(key) : role.replace(/([a-z])([A-Z])/g, '$1 $2');
  };
}

/** A sharded database has several units with such a role, and no single primary. */
export const isWriter = (role: string) => /^(primary|source|leader)$/i.test(role);

/** A fenced unit is ready, but serves no clients. */
export const isFenced = (state?: string) => state === 'fenced';
