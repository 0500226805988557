package io.upm.spi.topology;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Another topology object, as its own manager last reported it.
 *
 * @param kind its kind, which defines what its roles mean
 * @param endpoints the addresses of its nodes
 * @param report their roles and routes. A node that could not be read has no route here, although
 *     its Service may still route to it
 * @param epoch the epoch at which it was reported
 * @param phase whether its primary is changing
 * @param unreachable the names of the nodes that could not be read
 * @param successor the node that a switchover is meant to promote. A proxy may prepare for it, but
 *     another one may become the primary
 * @see TopologyManager#follows
 */
public record FollowedTopology(
    String kind,
    List<Endpoint> endpoints,
    TopologyReport report,
    long epoch,
    Phase phase,
    Set<String> unreachable,
    Optional<Endpoint> successor) {

  /** Whether the primary is changing. */
  public enum Phase {
    /**
     * It isn't. A primary that is only unreachable from the runtime may still serve clients. A
     * standby of another cluster is steady without a primary.
     */
    STEADY,
    /**
     * A planned switchover is under way. The runtime delays its first step until each follower has
     * reconciled once in this phase, or until {@link #FOLLOWER_TIMEOUT} has passed.
     */
    SWITCHOVER,
    /** The primary has stopped, is read-only, or is being replaced by a failover. */
    NO_PRIMARY
  }

  /** How long a switchover waits for its followers. */
  public static final Duration FOLLOWER_TIMEOUT = Duration.ofSeconds(12);

  public FollowedTopology {
    Objects.requireNonNull(kind, "kind");
    endpoints = List.copyOf(endpoints);
    Objects.requireNonNull(report, "report");
    Objects.requireNonNull(phase, "phase");
    unreachable = Set.copyOf(unreachable);
    Objects.requireNonNull(successor, "successor");
  }

  /** Creates a topology without a successor. */
  public FollowedTopology(
      String kind,
      List<Endpoint> endpoints,
      TopologyReport report,
      long epoch,
      Phase phase,
      Set<String> unreachable) {
    this(kind, endpoints, report, epoch, phase, unreachable, Optional.empty());
  }

  /** Creates a steady topology whose nodes are all reachable. */
  public FollowedTopology(
      String kind, List<Endpoint> endpoints, TopologyReport report, long epoch) {
    this(kind, endpoints, report, epoch, Phase.STEADY, Set.of());
  }

  /** Returns the nodes that were observed to serve a route, sorted by name. */
  public List<Endpoint> serving(NodeReport.Route route) {
    List<String> names =
        report.nodes().stream()
            .filter(node -> node.route().equals(Optional.of(route)))
            .map(NodeReport::name)
            .toList();
    return endpoints.stream()
        .filter(endpoint -> names.contains(endpoint.name()))
        .sorted(Comparator.comparing(Endpoint::name))
        .toList();
  }

  /** Returns the node that accepts writes, if there is exactly one. */
  public Optional<Endpoint> primary() {
    List<Endpoint> writable = serving(NodeReport.Route.READWRITE);
    return writable.size() == 1 ? Optional.of(writable.getFirst()) : Optional.empty();
  }
}
