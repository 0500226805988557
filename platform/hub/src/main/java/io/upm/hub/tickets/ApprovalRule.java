package io.upm.hub.tickets;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ObjectVersion;
import io.upm.hub.api.RequestFields;
import io.upm.operations.plan.Risk;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says which changes need which approvals. An empty or absent condition holds for every change.
 *
 * @param risks a change must have one of them
 * @param during compared with the time of the request
 * @param group null if the owners of the targets approve
 * @param window in which the change may start
 */
record ApprovalRule(
    String name,
    @Nullable String description,
    Map<String, String> clusterLabels,
    Map<String, String> projectLabels,
    List<String> clusters,
    List<String> projects,
    List<String> actions,
    boolean mayLoseData,
    boolean replacesPods,
    @Nullable List<Risk.Kind> risks,
    @Nullable TimeWindow during,
    int approvals,
    @Nullable String group,
    @Nullable TimeWindow window,
    boolean allowEmergency) {
  private static final int MAX_APPROVALS = 10;
  private static final int MAX_NAMES = 100;
  private static final int MAX_DESCRIPTION_LENGTH = 500;
  private static final String NAME = "[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?";

  /**
   * The actions of changes to clusters, so that a misspelled one doesn't silently match nothing.
   * Plugins name their own operations.
   */
  private static final List<String> ACTIONS =
      List.of(
          "backup-policy.remove",
          "backup-policy.set",
          "backup-store.change",
          "backup-store.create",
          "backup-store.delete",
          "backup.create",
          "backup.discard",
          "clone.create",
          "clone.delete",
          "clone.extend",
          "clone.refresh",
          "clone.unshare",
          "database-user.change",
          "database-user.create",
          "database-user.delete",
          "database-user.rotate-password",
          "database.create",
          "database.delete",
          "database.delete-leftovers",
          "move.back-up",
          "move.begin",
          "move.create",
          "move.delete-test",
          "move.finish-archive",
          "move.hibernate",
          "move.retire",
          "move.stop-primary",
          "move.stop-replicas",
          "move.test",
          "operation.*",
          "parameters.change",
          "plugin.install",
          "plugin.remove",
          "plugin.rollback",
          "plugin.upgrade",
          "project.change",
          "project.create",
          "project.delete",
          "recovery.delete",
          "restore-point.create",
          "role.grant",
          "role.revoke",
          "switchover.demote",
          "switchover.promote",
          "unitset.change",
          "unitset.create",
          "unitset.delete",
          "unitset.restore");

  private static final String[] FIELDS = {
    "description",
    "clusterLabels",
    "projectLabels",
    "clusters",
    "projects",
    "actions",
    "mayLoseData",
    "replacesPods",
    "risks",
    "during",
    "approvals",
    "group",
    "window",
    "allowEmergency"
  };

  /**
   * Reads the schema {@code ApprovalRuleSpec}. A listed rule can be sent back, without its name.
   */
  static ApprovalRule read(String name, JsonNode body) {
    JsonNode spec =
        body instanceof ObjectNode listed
            ? listed.deepCopy().without(List.of("etag", "matches"))
            : body;
    RequestFields fields = RequestFields.of(spec, "").only(FIELDS);
    var rule =
        new ApprovalRule(
            name,
            fields.text("description", MAX_DESCRIPTION_LENGTH).orElse(null),
            fields.labels("clusterLabels"),
            fields.labels("projectLabels"),
            readNames(fields, "clusters", NAME, "names of clusters"),
            readNames(fields, "projects", NAME, "names of projects"),
            readActions(fields),
            fields.flag("mayLoseData").orElse(false),
            fields.flag("replacesPods").orElse(false),
            fields.texts("risks").isEmpty()
                ? null
                : fields.texts("risks").stream().map(ApprovalRule::parseRisk).distinct().toList(),
            TimeWindow.read(fields, "during").orElse(null),
            fields
                .integer("approvals", 0, MAX_APPROVALS)
                .orElseThrow(() -> fields.missing("approvals")),
            fields.text("group").map(ApprovalRule::parseGroup).orElse(null),
            TimeWindow.read(fields, "window").orElse(null),
            fields.flag("allowEmergency").orElse(true));
    if (rule.approvals() == 0 && rule.window() == null) {
      throw ApiProblem.invalid(
          "approvals",
          "A rule with 0 approvals and no window has no effect. Ask for an approval, or set a window.");
    }
    return rule;
  }

  ObjectVersion version() {
    return ObjectVersion.ofFields("Approval rule " + name, name, this, FIELDS);
  }

  private static List<String> readActions(RequestFields fields) {
    String allowed = "a prefix that ends with *, or one of " + String.join(", ", ACTIONS);
    List<String> actions = readNames(fields, "actions", "\\*|[-a-z0-9_.]{1,120}\\*?", allowed);
    for (String action : actions) {
      if (ACTIONS.stream().noneMatch(known -> fits(known, action) || fits(action, known))) {
        throw ApiProblem.notAllowed("actions", action, allowed);
      }
    }
    return actions;
  }

  private static List<String> readNames(
      RequestFields fields, String field, String pattern, String allowed) {
    List<String> names =
        fields.texts(field).stream().map(name -> name.toLowerCase(Locale.ROOT)).distinct().toList();
    if (names.size() > MAX_NAMES) {
      throw ApiProblem.invalid(
          field, "It has %d items. Use at most %d.".formatted(names.size(), MAX_NAMES));
    }
    for (String name : names) {
      if (!name.matches(pattern)) {
        throw ApiProblem.notAllowed(field, name, allowed);
      }
    }
    return names;
  }

  private static Risk.Kind parseRisk(String text) {
    return Stream.of(Risk.Kind.values())
        .filter(kind -> kind.text().equalsIgnoreCase(text.replaceAll("[-_ ]", "")))
        .findFirst()
        .orElseThrow(() ->
            ApiProblem.notAllowed(
                "risks",
                text,
                Stream.of(Risk.Kind.values())
                    .map(Risk.Kind::text)
                    .collect(Collectors.joining(", ", "any of ", ""))));
  }

  private static String parseGroup(String text) {
    String group = text.toLowerCase(Locale.ROOT);
    if (!group.matches("[a-z0-9][a-z0-9._-]{0,62}|oidc:[ -~]{1,200}")) {
      throw ApiProblem.notAllowed("group", text, "a group of the hub, such as dba or oidc:dba");
    }
    return group;
  }

  /**
   * Returns whether this rule applies to a change. If it selects a project by labels, it also
   * guards those labels, whatever its other conditions are.
   */
  boolean matches(ChangeFacts change, TargetLabels labels, Instant requested) {
    return (change.grantsInAllProjects()
            ? selectsCluster(change.target(), labels)
            : selects(change.target(), labels))
        && ((change.relabelsProject() && !projectLabels.isEmpty()) || covers(change, requested));
  }

  boolean selects(TicketTarget target, TargetLabels labels) {
    return selectsCluster(target, labels)
        && (projects.isEmpty() || projects.contains(target.project()))
        && labels.project().entrySet().containsAll(projectLabels.entrySet());
  }

  private boolean selectsCluster(TicketTarget target, TargetLabels labels) {
    return (clusters.isEmpty() || clusters.contains(target.cluster()))
        && labels.cluster().entrySet().containsAll(clusterLabels.entrySet());
  }

  private boolean covers(ChangeFacts change, Instant requested) {
    return (actions.isEmpty() || actions.stream().anyMatch(change::isNamedBy))
        && (!mayLoseData || change.endangersData())
        && (risks == null || risks.stream().anyMatch(change::has))
        && (!replacesPods || change.replacesPods())
        && (during == null || during.contains(requested));
  }

  static boolean fits(String action, String pattern) {
    return pattern.endsWith("*")
        ? action.startsWith(pattern.substring(0, pattern.length() - 1))
        : action.equals(pattern);
  }
}
