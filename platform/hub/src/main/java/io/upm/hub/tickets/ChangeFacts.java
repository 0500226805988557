package io.upm.hub.tickets;

import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.workflows.run.RunPlan;
import io.upm.operations.plan.Risk;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * What approval rules know of one change.
 *
 * @param implied the further actions whose rules apply to it
 */
record ChangeFacts(
    String action,
    TicketTarget target,
    boolean mayLoseData,
    boolean replacesPods,
    List<Risk.Kind> risks,
    List<String> implied) {

  ChangeFacts {
    // Stored tickets may have none.
    implied = Objects.requireNonNullElse(implied, List.of());
    // The tickets that 0.2.0 has stored have none.
    risks = Objects.requireNonNullElse(risks, List.of());
    // An upgrade in place replaces Pods. Whichever rule covers it must cover the online one too.
    replacesPods |= action.equals(PlannedChange.UPGRADE_ACTION);
  }

  ChangeFacts(String action, TicketTarget target, boolean mayLoseData, boolean replacesPods) {
    this(action, target, mayLoseData, replacesPods, List.of());
  }

  ChangeFacts(
      String action,
      TicketTarget target,
      boolean mayLoseData,
      boolean replacesPods,
      List<Risk.Kind> risks) {
    this(action, target, mayLoseData, replacesPods, risks, ImpliedActions.atLeast(action));
  }

  /** A step that was not previewed has only the two flags that its workflow declares. */
  boolean has(Risk.Kind risk) {
    return risks.contains(risk)
        || (mayLoseData && risk == Risk.Kind.LOSES_DATA)
        || (replacesPods && risk == Risk.Kind.INTERRUPTS_CLIENTS);
  }

  /** Whether a rule's action, which may end with an asterisk, covers it. */
  boolean isNamedBy(String pattern) {
    return ApprovalRule.fits(action.toLowerCase(Locale.ROOT), pattern)
        || implied.stream().anyMatch(name -> ApprovalRule.fits(name, pattern));
  }

  boolean endangersData() {
    return has(Risk.Kind.LOSES_DATA) || has(Risk.Kind.REDUCES_RECOVERY);
  }

  /**
   * Whether a later review can't undo it. A forced promotion doesn't count, because it may be the
   * only end of an outage.
   */
  boolean isIrreversible() {
    return (endangersData() || has(Risk.Kind.WIDENS_ACCESS)) && !action.equals("operation.promote");
  }

  static List<ChangeFacts> of(RunPlan plan) {
    return plan.changes().stream()
        .map(change ->
            new ChangeFacts(
                change.action(),
                new TicketTarget(change.cluster(), change.project(), change.object()),
                change.mayLoseData(),
                change.replacesPods(),
                change.risks().stream().map(Risk::kind).distinct().toList(),
                ImpliedActions.of(change)))
        .toList();
  }

  /** Whether it can remove labels of a project, and so take the project out of a rule's reach. */
  boolean relabelsProject() {
    return action.equals("project.change") || action.equals("project.delete");
  }

  /** Whether it grants a role in the whole cluster, and so in each project that a rule selects. */
  boolean grantsInAllProjects() {
    return action.equals("role.grant") && target.project().isEmpty();
  }
}
