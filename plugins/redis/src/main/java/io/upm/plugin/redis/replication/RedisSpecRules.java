package io.upm.plugin.redis.replication;

import io.upm.plugin.kit.topology.SpecProblems;
import io.upm.plugin.redis.replication.RedisReplicationSpec.Member;
import io.upm.plugin.redis.sentinel.SentinelConfig;
import io.upm.spi.Problem;
import java.util.List;
import java.util.Optional;

/** Validates what the CRD's schema can't express. */
final class RedisSpecRules {
  private RedisSpecRules() {}

  static List<Problem> check(RedisReplicationSpec spec) {
    var problems = new SpecProblems();
    problems.reserve(Address.NO_SOURCE);
    List<Member> members = spec.members();
    for (int index = 0; index < members.size(); index++) {
      String path = SpecProblems.sourceOrReplica(index);
      Member member = members.get(index);
      problems.server(path, member);
      problems.host(path + ".announceHost", member.at().host());
      problems.address(path, member, member.at());
    }
    for (Member member : members) {
      problems.require(
          !member.lost() || member.isolated(),
          "spec.replica.lost",
          "true for " + member.name(),
          "true only together with isolated");
    }
    problems.serviceType(spec.serviceType());
    spec.monitor().ifPresent(monitor -> withSentinels(spec, monitor.name(), problems));
    return problems.list();
  }

  private static void withSentinels(RedisReplicationSpec spec, String name, SpecProblems problems) {
    problems.require(
        name.matches(SentinelConfig.NAME),
        "spec.monitor.name",
        name,
        SentinelConfig.NAME_REQUIREMENT);
    problems.require(
        spec.sentinel().isEmpty(),
        "spec.sentinel",
        String.join(", ", spec.sentinel()),
        "no entries if spec.monitor is set: Sentinels run either in the servers'"
            + " Pods or as their own Units");
    Optional<String> isolated =
        spec.members().stream().filter(Member::isolated).map(Member::name).findFirst();
    problems.require(
        isolated.isEmpty(),
        "spec.replica.isolated",
        "true for " + isolated.orElse(""),
        "false, because Sentinels make every server replicate; stop the Unit instead");
  }
}
