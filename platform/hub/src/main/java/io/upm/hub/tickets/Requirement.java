package io.upm.hub.tickets;

import io.upm.hub.fleet.ProjectLabels;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What one rule asks of a ticket. A ticket keeps a copy, which outlives the rule.
 *
 * @param group null if the owners of the targets approve
 */
record Requirement(
    String rule,
    int approvals,
    @Nullable String group,
    @Nullable TimeWindow window,
    boolean allowEmergency) {
  static final String PROTECTED_PROJECT = "protected-project";

  /** Keeps a ticket that only waits for a window from overwriting or repeating a later change. */
  static final Requirement OVERTAKEN =
      new Requirement("affects-later-change", 1, null, null, /* allowEmergency= */ true);

  /** Returns what the rules, and the protection of projects, ask of these changes. */
  static List<Requirement> of(
      List<ApprovalRule> rules,
      List<ChangeFacts> changes,
      Function<TicketTarget, TargetLabels> labelsOf,
      Instant requested) {
    var requirements = new ArrayList<Requirement>();
    for (ChangeFacts change : changes) {
      TargetLabels labels = labelsOf.apply(change.target());
      // Otherwise one emergency would free all later changes.
      boolean mayBeUrgent =
          !change.relabelsProject()
              && !(change.isIrreversible() && ProjectLabels.limitsEmergencies(labels.project()));
      List<Requirement> matched =
          rules.stream()
              .filter(rule -> rule.matches(change, labels, requested))
              .map(rule ->
                  new Requirement(
                      rule.name(),
                      rule.approvals(),
                      rule.group(),
                      rule.window(),
                      rule.allowEmergency() && mayBeUrgent))
              .toList();
      requirements.addAll(matched);
      if (ProjectLabels.isProtected(labels.project())
          && matched.stream().allMatch(one -> one.approvals() == 0)) {
        requirements.add(new Requirement(PROTECTED_PROJECT, 1, null, null, mayBeUrgent));
      }
    }
    return union(requirements, List.of());
  }

  /**
   * Returns what satisfies both lists. Two versions of a rule stay apart unless they can be merged.
   */
  static List<Requirement> union(List<Requirement> first, List<Requirement> second) {
    var merged = new LinkedHashMap<List<?>, Requirement>();
    Stream.concat(first.stream(), second.stream())
        .forEach(one ->
            merged.merge(
                List.of(one.rule, Optional.ofNullable(one.group), Optional.ofNullable(one.window)),
                one,
                Requirement::stricter));
    return List.copyOf(merged.values());
  }

  private Requirement stricter(Requirement other) {
    return new Requirement(
        rule,
        Math.max(approvals, other.approvals),
        group,
        window,
        allowEmergency && other.allowEmergency);
  }

  /** Returns who may approve, for a message. */
  String describeApprover() {
    return group == null ? "an owner of all targets" : "a member of group " + group;
  }
}
