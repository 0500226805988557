package io.upm.plugin.redis.replication;

import io.upm.plugin.kit.topology.Respondent;
import io.upm.plugin.redis.replication.RedisSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the source when none is recorded. The servers may be new, or may have been running long
 * before the resource was created.
 */
public final class RedisFirstSource {
  private RedisFirstSource() {}

  public static Decision decide(RedisSituation situation) {
    String preferredName = situation.preferredSource();
    Optional<ReachableServer> preferred = situation.known(preferredName);
    List<ReachableServer> masters = situation.where(server -> server.state().isMaster());
    boolean onlyPreferredIsWritable =
        masters.size() == 1 && masters.getFirst().name().equals(preferredName);
    if (onlyPreferredIsWritable) {
      return adoptExisting(situation, masters.getFirst());
    }
    if (!situation.unknown().isEmpty() || preferred.isEmpty()) {
      return situation.awaitFirstSight(
          "start it, remove it from the spec, or set isolated: true on it");
    }
    if (preferred.get().state().isMaster()) {
      return adoptExisting(situation, preferred.get());
    }
    return situation
        .awaitLoading()
        .orElseGet(() -> chooseAmongAll(situation, preferred.get(), masters));
  }

  private static Decision chooseAmongAll(
      RedisSituation situation, ReachableServer preferred, List<ReachableServer> masters) {
    List<ReachableServer> used =
        masters.stream().filter(master -> isInUse(situation, master)).toList();
    if (used.size() == 1) {
      return adoptExisting(situation, used.getFirst());
    }
    if (used.size() > 1) {
      return situation.waitFor(
          "only one server is the source; %s are all writable"
              .formatted(Respondent.names(used, ", ")),
          "set spec.source to the server whose data you want to keep, and empty the others");
    }
    List<ReachableServer> withData =
        situation.where(server -> server.belongs() && server.state().keys() > 0);
    return preferred.state().keys() == 0 && !withData.isEmpty()
        ? situation.waitFor(
            "spec.source names a server that has the data; %s is empty, but %s is not"
                .formatted(preferred.name(), withData.getFirst().name()),
            "set spec.source to the server whose data you want to keep")
        : situation.recordAsSource(
            preferred, "%s is the preferred source".formatted(preferred.name()));
  }

  /** Whether the master has keys or replicas. */
  private static boolean isInUse(RedisSituation situation, ReachableServer master) {
    return master.state().keys() > 0
        || situation.any(other -> situation.replicatesFrom(other, master.member()));
  }

  private static Decision adoptExisting(RedisSituation situation, ReachableServer source) {
    return situation.recordAsSource(source, "%s is already the source".formatted(source.name()));
  }
}
