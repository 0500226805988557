package io.upm.plugin.kit.proxy;

import io.upm.records.standby.StandbyCodec;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.FollowedTopology;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.Reading;
import java.util.Optional;

/**
 * Chooses the server that gets a proxy's statements by default. Pure.
 *
 * <p>That is the primary. A standby of another cluster has none, so one of its read-only units
 * takes that place. Applications then read at the address at which they write after a takeover.
 */
public final class ProxyTarget {
  private ProxyTarget() {}

  /** Returns the primary, or a standby's first unit that serves reads. */
  public static Optional<Endpoint> of(FollowedTopology database) {
    return isStandby(database)
        ? database.serving(NodeReport.Route.READONLY).stream().findFirst()
        : database.primary();
  }

  /** Returns the server from which users are read, unless the primary is changing. */
  public static Optional<Endpoint> ifSteady(Reading<FollowedTopology> database) {
    return database
        .value()
        .filter(one -> one.phase() == FollowedTopology.Phase.STEADY)
        .flatMap(ProxyTarget::of);
  }

  /** Whether a unit has answered as part of a standby or of a fenced set. */
  public static boolean isStandby(FollowedTopology database) {
    return database.phase() == FollowedTopology.Phase.STEADY
        && database.report().nodes().stream()
            .anyMatch(node -> StandbyCodec.isStandbyStatus(node.details()));
  }

  /** Whether the set is fenced, or is a standby without a unit that may be read. */
  static boolean servesNothing(FollowedTopology database) {
    return isStandby(database) && of(database).isEmpty();
  }
}
