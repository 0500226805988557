import { expect, test } from 'vitest';
import { rolesOf } from './roles';

test('permissions are named by the fewest roles that give them', () => {
  expect(rolesOf([])).toEqual([]);
  expect(rolesOf(['view'])).toEqual(['viewer']);
  expect(rolesOf(['view', 'operate', 'develop'])).toEqual(['operator', 'developer']);
  expect(rolesOf(['view', 'operate', 'develop', 'own'])).toEqual(['owner']);
  expect(rolesOf(['view', 'operate', 'develop', 'own', 'grantRoles'])).toEqual(['admin']);
});
