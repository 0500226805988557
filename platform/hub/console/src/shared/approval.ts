import type { ApprovalNeeds } from '../api';
import { optional } from './form';

/** What the requester adds to a change that needs approval. */
export interface Justification {
  reason: string;
  emergency: boolean;
}

export const NO_JUSTIFICATION: Justification = { reason: '', emergency: false };

/** A ticked box counts only while it is offered, since the plan may have changed after the user ticked it. */
export const isEmergency = (needs: ApprovalNeeds | undefined, { emergency }: Justification) =>
  emergency && Boolean(needs?.emergencyAllowed);

export const toJustificationFields = (needs: ApprovalNeeds | undefined, justification: Justification) => ({
  reason: optional(justification.reason),
  emergency: isEmergency(needs, justification) || undefined,
});

/** Returns the translation key of the button that creates the ticket, if the change needs one. */
export function requestLabel(needs: ApprovalNeeds | undefined, justification: Justification): string | undefined {
  if (!needs) return undefined;
  if (isEmergency(needs, justification)) return 'approval.runEmergency';
  return needs.requirements.some(({ approvals }) => approvals > 0) ? 'approval.request' : 'approval.schedule';
}

/** Returns the translation key of the reason why the ticket cannot be created yet, if there is one. */
export const findMissingReason = (needs: ApprovalNeeds | undefined, justification: Justification) =>
  isEmergency(needs, justification) && !justification.reason.trim() ? 'approval.reasonMissing' : undefined;
