package io.upm.hub.tickets;

import io.upm.hub.api.Caller;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What an approval rule matches now. A rule may name what doesn't exist yet, so an unknown name is
 * only a warning. It does no I/O.
 *
 * @param projects the first of the matched projects, as {@code CLUSTER/PROJECT}
 * @param total the number of all matched projects
 */
record RuleMatches(List<String> projects, int total, List<String> warnings) {
  private static final int MAX_LISTED = 20;
  private static final String OPERATION = "operation.";

  /** The operations that aren't a plugin's actions. */
  static final List<String> BUILT_IN_OPERATIONS =
      List.of(
          "cancel",
          "check-upgrade",
          "deletion-protection",
          "disposable",
          "fence",
          "hibernate",
          "maintenance-window",
          "pause",
          "promote",
          "rebuild",
          "resize",
          "restart",
          "resume",
          "rotate-password",
          "scale",
          "start",
          "stop",
          "storage-policy",
          "switchover",
          "unfence",
          "upgrade");

  /** A cluster with the labels of each of its projects. */
  record Cluster(
      String name, Map<String, String> labels, Map<String, Map<String, String>> projects) {}

  /**
   * What exists.
   *
   * @param pluginActions is asked only for a rule with an operation that isn't built in
   */
  record Inventory(
      List<Cluster> clusters, List<Caller> accounts, Supplier<Set<String>> pluginActions) {}

  static RuleMatches of(ApprovalRule rule, Inventory existing) {
    var matched = new ArrayList<String>();
    for (Cluster cluster : existing.clusters()) {
      cluster
          .projects()
          .forEach((project, labels) -> {
            if (rule.selects(
                new TicketTarget(cluster.name(), project, ""),
                new TargetLabels(cluster.labels(), labels))) {
              matched.add(cluster.name() + "/" + project);
            }
          });
    }
    var warnings = new ArrayList<>(unknownTargets(rule, existing.clusters()));
    if (warnings.isEmpty() && matched.isEmpty()) {
      warnings.add("No project meets all conditions of this rule.");
    }
    rule.actions().stream()
        .filter(pattern -> isUnknownOperation(pattern, existing))
        .map(
            "%s is no operation of UPM or of an installed plugin, so it matches no change."
                ::formatted)
        .forEach(warnings::add);
    if (!rule.projects().isEmpty() || !rule.projectLabels().isEmpty()) {
      rule.actions().stream()
          .filter(pattern -> pattern.startsWith("plugin") || pattern.equals("project.create"))
          .map(
              "%s belongs to no project, so a rule with projects or their labels never matches it."
                  ::formatted)
          .forEach(warnings::add);
    }
    missingApprovers(rule, existing.accounts()).ifPresent(warnings::add);
    return new RuleMatches(
        matched.stream().sorted().limit(MAX_LISTED).toList(), matched.size(), warnings);
  }

  private static List<String> unknownTargets(ApprovalRule rule, List<Cluster> clusters) {
    return Stream.of(
            rule.clusters().stream()
                .filter(name -> clusters.stream().noneMatch(one -> one.name().equals(name)))
                .map("There is no cluster %s."::formatted),
            rule.projects().stream()
                .filter(
                    name -> clusters.stream().noneMatch(one -> one.projects().containsKey(name)))
                .map("There is no project %s."::formatted),
            unused(rule.clusterLabels(), clusters.stream().map(Cluster::labels).toList())
                .map("No cluster has the label %s."::formatted),
            unused(
                    rule.projectLabels(),
                    clusters.stream().flatMap(one -> one.projects().values().stream()).toList())
                .map("No project has the label %s."::formatted))
        .flatMap(messages -> messages)
        .toList();
  }

  private static Stream<String> unused(Map<String, String> wanted, List<Map<String, String>> used) {
    return wanted.entrySet().stream()
        .filter(label -> used.stream().noneMatch(labels -> labels.entrySet().contains(label)))
        .map(label -> label.getKey() + "=" + label.getValue());
  }

  private static boolean isUnknownOperation(String pattern, Inventory existing) {
    Predicate<String> fits =
        name -> ApprovalRule.fits(OPERATION + name.toLowerCase(Locale.ROOT), pattern);
    return pattern.startsWith(OPERATION)
        && BUILT_IN_OPERATIONS.stream().noneMatch(fits)
        && existing.pluginActions().get().stream().noneMatch(fits);
  }

  private static Optional<String> missingApprovers(ApprovalRule rule, List<Caller> accounts) {
    String group = rule.group();
    if (group == null) {
      return Optional.empty();
    }
    long members = accounts.stream().filter(account -> account.groups().contains(group)).count();
    return Optional.of(
            members == 0
                ? "Group %s has no enabled member, so it has no approver.".formatted(group)
                : "The rule needs %d approvals, but only %d of the enabled accounts can give one, as members of group %s."
                    .formatted(rule.approvals(), members, group))
        .filter(_ -> members < rule.approvals());
  }
}
