import { listGroups, listUsers } from '../api';
import { useAccess } from '../shared/access';
import { keys } from '../shared/keys';
import { useApi } from '../shared/queries';

export const useUsers = () =>
  useApi(keys.users('accounts'), (signal) => listUsers({ signal }), { enabled: useAccess().can('manageUsers') });

export const useGroups = () =>
  useApi(keys.users('groups'), (signal) => listGroups({ signal }), { enabled: useAccess().can('manageUsers') });
