package io.upm.plugin.mysql.replication;

import io.upm.plugin.kit.topology.SpecProblems;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.replication.MysqlReplicationSpec.Member;
import io.upm.spi.Problem;
import java.util.List;

/** Validates the rules of a replication spec that a schema can't express. */
final class MysqlSpecRules {
  private MysqlSpecRules() {}

  static List<Problem> check(MysqlReplicationSpec spec) {
    var problems = new SpecProblems();
    problems.require(
        MysqlEngine.replicates(spec.mode()),
        "spec.mode",
        spec.mode(),
        "%s, %s or %s"
            .formatted(MysqlEngine.ASYNC, MysqlEngine.SEMI_SYNC, MysqlEngine.GROUP_REPLICATION));
    problems.require(
        !spec.mode().equals(MysqlEngine.SEMI_SYNC) || !activeReplicas(spec).isEmpty(),
        "spec.replica",
        "",
        "%s needs a replica that is not isolated, or no write would ever be acknowledged"
            .formatted(MysqlEngine.SEMI_SYNC));
    problems.servers(spec.members(), SpecProblems::sourceOrReplica);
    spec.secret().check(problems);
    problems.serviceType(spec.serviceType());
    return problems.list();
  }

  /** Whether {@link #check} would refuse the spec once this replica is isolated. */
  static boolean needsReplica(MysqlReplicationSpec spec, String name) {
    return spec.mode().equals(MysqlEngine.SEMI_SYNC) && activeReplicas(spec).equals(List.of(name));
  }

  private static List<String> activeReplicas(MysqlReplicationSpec spec) {
    return spec.members().stream().skip(1).filter(Member::belongs).map(Member::name).toList();
  }
}
