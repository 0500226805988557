package io.upm.hub.tickets;

import io.upm.hub.workflows.RunPlan;
import java.util.List;

/** What approval rules know of one change. */
record ChangeFacts(String action, TicketTarget target, boolean mayLoseData, boolean replacesPods) {
  static List<ChangeFacts> of(RunPlan plan) {
    return plan.changes().stream()
        .map(change ->
            new ChangeFacts(
                change.action(),
                new TicketTarget(change.cluster(), change.project(), change.object()),
                change.mayLoseData(),
                change.replacesPods()))
        .toList();
  }

  /** Whether it can remove labels of a project, and so take the project out of a rule's reach. */
  boolean relabelsProject() {
    return action.equals("project.change") || action.equals("project.delete");
  }
}
