package io.upm.plugin.mysql.group;

import io.upm.plugin.kit.topology.SpecProblems;
import io.upm.spi.Problem;
import java.util.List;

/** Validates the rules of a group spec that a schema can't express. */
final class GroupSpecRules {
  private static final int MAX_MEMBERS = 9;

  private GroupSpecRules() {}

  static List<Problem> check(MysqlGroupReplicationSpec spec) {
    int size = spec.member().size();
    if (size == 0 || size > MAX_MEMBERS) {
      return List.of(
          new Problem(
              "spec.member", String.valueOf(size), "1 to %d members".formatted(MAX_MEMBERS)));
    }
    var problems = new SpecProblems();
    problems.servers(spec.member(), "spec.member[%d]"::formatted);
    spec.secret().check(problems);
    problems.serviceType(spec.serviceType());
    requireMember("spec.primary", spec.preferredPrimary(), spec, problems);
    spec.promotion()
        .ifPresent(promotion -> requireMember("spec.promotion.to", promotion.to(), spec, problems));
    return problems.list();
  }

  private static void requireMember(
      String field, String name, MysqlGroupReplicationSpec spec, SpecProblems problems) {
    boolean listed = spec.member().stream().anyMatch(member -> member.name().equals(name));
    problems.require(listed, field, name, "the name of a member");
  }
}
