package io.upm.plugin.redis.replication;

import io.upm.plugin.kit.topology.Respondent;
import io.upm.plugin.redis.replication.RedisSituation.Known;
import io.upm.spi.topology.Decision;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the source when none is recorded. The servers may be new, or may have been running long
 * before the resource was created.
 */
final class RedisFirstSource {
  private RedisFirstSource() {}

  static Decision decide(RedisSituation situation) {
    String wanted = situation.wished();
    Optional<Known> preferred = situation.known(wanted);
    List<Known> masters = situation.where(server -> server.state().isMaster());
    boolean only = masters.size() == 1 && masters.getFirst().name().equals(wanted);
    if (only) {
      return observed(situation, masters.getFirst());
    }
    if (!situation.unknown().isEmpty() || preferred.isEmpty()) {
      return situation.awaitFirstSight(
          "start it, remove it from the spec, or set isolated: true on it");
    }
    if (preferred.get().state().isMaster()) {
      return observed(situation, preferred.get());
    }
    return situation.loading().orElseGet(() -> knowingAll(situation, preferred.get(), masters));
  }

  private static Decision knowingAll(
      RedisSituation situation, Known preferred, List<Known> masters) {
    List<Known> used = masters.stream().filter(one -> isUsed(situation, one)).toList();
    if (used.size() == 1) {
      return observed(situation, used.getFirst());
    }
    if (used.size() > 1) {
      return situation.waitFor(
          "only one server is the source; %s are all writable"
              .formatted(Respondent.names(used, ", ")),
          "set spec.source to the server whose data you want to keep, and empty the others");
    }
    List<Known> full = situation.where(server -> server.belongs() && server.state().keys() > 0);
    return preferred.state().keys() == 0 && !full.isEmpty()
        ? situation.waitFor(
            "spec.source names a server that has the data; %s is empty, but %s is not"
                .formatted(preferred.name(), full.getFirst().name()),
            "set spec.source to the server whose data you want to keep")
        : situation.adopt(preferred, "%s is the preferred source".formatted(preferred.name()));
  }

  /** Whether the master has keys or replicas. */
  private static boolean isUsed(RedisSituation situation, Known master) {
    return master.state().keys() > 0
        || situation.any(other -> situation.follows(other, master.member()));
  }

  private static Decision observed(RedisSituation situation, Known source) {
    return situation.adopt(source, "%s is already the source".formatted(source.name()));
  }
}
