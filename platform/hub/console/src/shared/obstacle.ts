import type { Change } from '../api';
import { findMissingReason, NO_JUSTIFICATION } from './approval';

/** Returns the translation key of the reason why a planned change cannot be applied, if there is one. */
export function findObstacle(change: Change, typed: string, justification = NO_JUSTIFICATION): string | undefined {
  if (change.managedBy) return 'change.managed';
  if (change.plan.some((object) => object.problems.length > 0)) return 'change.refused';
  if (change.confirmation && typed.trim() !== change.confirmation) return 'change.typeToConfirm';
  return findMissingReason(change.approval, justification);
}
