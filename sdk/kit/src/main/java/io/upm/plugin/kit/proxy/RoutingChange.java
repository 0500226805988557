package io.upm.plugin.kit.proxy;

import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.FollowedTopology;
import io.upm.spi.topology.NodeReport;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What a proxy has to do with writes. Pure.
 *
 * <p>A proxy gets a new primary only when that is observed to be writable. A primary that is merely
 * unreachable from the runtime keeps its traffic.
 */
public enum RoutingChange {
  /** Leave writes as they are. */
  KEEP("update-replicas"),
  /** Hold new statements, and wait for running transactions. */
  DRAIN("drain"),
  /** Hold new statements. */
  HOLD("hold"),
  /** Send writes to the {@link ProxyTarget}, and close connections to any previous one. */
  ROUTE("route"),
  /** Close all server connections, and use the read-write Service, which has no endpoints. */
  DISCONNECT("disconnect");

  /** The longest drain that fits into {@link FollowedTopology#FOLLOWER_TIMEOUT}. */
  public static final int MAX_DRAIN_SECONDS = 8;

  public static final int DEFAULT_DRAIN_SECONDS = 5;

  private final String stepKind;

  RoutingChange(String stepKind) {
    this.stepKind = stepKind;
  }

  /**
   * Decides for one proxy. A hold that has timed out is repeated only while the old primary still
   * serves.
   */
  public static RoutingChange decide(FollowedTopology database, WriteRouting current) {
    if (ProxyTarget.servesNothing(database)) {
      return DISCONNECT;
    }
    boolean hasPrimary = ProxyTarget.of(database).isPresent();
    if (hasPrimary && database.phase() == FollowedTopology.Phase.SWITCHOVER) {
      return current == WriteRouting.HELD ? KEEP : DRAIN;
    }
    if (hasPrimary) {
      return ROUTE;
    }
    return database.phase() != FollowedTopology.Phase.STEADY && current == WriteRouting.PRIMARY
        ? HOLD
        : KEEP;
  }

  /** Whether every proxy gets {@link #ROUTE}, whatever its state is. */
  public static boolean hasRoute(FollowedTopology database) {
    return decide(database, WriteRouting.HELD) == ROUTE;
  }

  /**
   * Whether a proxy is held and only waits. Its replicas aren't updated meanwhile, because that
   * would delay the new primary.
   */
  public static boolean awaitsPrimary(FollowedTopology database, WriteRouting current) {
    return current == WriteRouting.HELD && database.phase() != FollowedTopology.Phase.STEADY;
  }

  /** Returns the step that updates the routing of some proxies. */
  public Decision step(FollowedTopology database, List<String> proxies) {
    String replicas =
        database.serving(NodeReport.Route.READONLY).stream()
            .map(Endpoint::name)
            .collect(Collectors.joining(", "));
    String reads = "Reads go to %s.".formatted(replicas.isEmpty() ? "the primary" : replicas);
    return ProxySteps.of(
        stepKind,
        proxies,
        switch (this) {
          case KEEP -> reads;
          case DRAIN ->
              "A switchover begins. New statements are held while running transactions finish.";
          case HOLD -> "There is no writable primary. New statements are held.";
          case ROUTE ->
              database
                      .primary()
                      .map(primary -> "Writes go to %s. ".formatted(primary.name()))
                      .orElse("The database is a standby, and refuses writes. ")
                  + reads;
          case DISCONNECT -> "No unit may serve clients, so all server connections are closed.";
        });
  }
}
