import type { ApprovalRule, ApprovalRuleSpec } from '../api';
import { optional, toList, toMap } from '../shared/form';

/** Returns the values of the form for a rule, or for a new one. */
export const toDraft = (rule?: ApprovalRule) => ({
  name: rule?.name ?? '',
  description: rule?.description ?? '',
  clusters: rule?.clusters?.join(', ') ?? '',
  projects: rule?.projects?.join(', ') ?? '',
  actions: rule?.actions?.join(', ') ?? '',
  clusterLabels: Object.entries(rule?.clusterLabels ?? {}),
  projectLabels: Object.entries(rule?.projectLabels ?? {}),
  mayLoseData: rule?.mayLoseData ?? false,
  replacesPods: rule?.replacesPods ?? false,
  risks: rule?.risks ?? [],
  during: rule?.during,
  approvals: rule?.approvals ?? 1,
  group: rule?.group ?? '',
  window: rule?.window,
  allowEmergency: rule?.allowEmergency ?? true,
});

export function toSpec(draft: ReturnType<typeof toDraft>): ApprovalRuleSpec {
  const list = (text: string) => (toList(text).length > 0 ? toList(text) : undefined);
  return {
    description: optional(draft.description),
    clusters: list(draft.clusters),
    projects: list(draft.projects),
    actions: list(draft.actions),
    clusterLabels: toMap(draft.clusterLabels),
    projectLabels: toMap(draft.projectLabels),
    mayLoseData: draft.mayLoseData || undefined,
    replacesPods: draft.replacesPods || undefined,
    risks: draft.risks.length > 0 ? draft.risks : undefined,
    during: draft.during,
    approvals: draft.approvals,
    group: optional(draft.group),
    window: draft.window,
    allowEmergency: draft.allowEmergency,
  };
}
