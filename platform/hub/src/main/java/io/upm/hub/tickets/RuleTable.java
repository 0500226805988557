package io.upm.hub.tickets;

import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/** The SQL for approval rules. */
final class RuleTable {
  private RuleTable() {}

  static List<ApprovalRule> all(Handle handle) {
    return handle
        .select("SELECT document FROM approval_rules ORDER BY rule_name")
        .map((row, _) -> StoredJson.read(row.getString(1), ApprovalRule.class))
        .list();
  }

  static Optional<ApprovalRule> find(Handle handle, String name) {
    return all(handle).stream().filter(rule -> rule.name().equals(name)).findFirst();
  }

  static void save(Handle handle, ApprovalRule rule) {
    String document = StoredJson.write(rule);
    if (handle.execute(
            "UPDATE approval_rules SET document = ? WHERE rule_name = ?", document, rule.name())
        == 0) {
      handle.execute(
          "INSERT INTO approval_rules (rule_name, document) VALUES (?, ?)", rule.name(), document);
    }
  }

  static void delete(Handle handle, String name) {
    handle.execute("DELETE FROM approval_rules WHERE rule_name = ?", name);
  }
}
