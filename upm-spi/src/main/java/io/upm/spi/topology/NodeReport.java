package io.upm.spi.topology;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The reported status of one node.
 *
 * @param name the name of the node
 * @param role its observed role: one of the descriptor's roles, or {@code None}
 * @param ready whether it is in the state that the spec asks for
 * @param problem what is wrong, as one sentence; empty if nothing is
 * @param lagSeconds its replication lag; empty if that is unknown or doesn't apply
 * @param position its GTID set, LSN or offset in the engine's notation; empty if it is unknown
 * @param route the Service that routes clients to it
 * @param details further fields of its entry in the status, such as {@code readonly}, as strings,
 *     numbers or booleans
 */
public record NodeReport(
    String name,
    String role,
    boolean ready,
    String problem,
    OptionalLong lagSeconds,
    String position,
    Optional<Route> route,
    Map<String, Object> details) {

  /**
   * The detail that says why a node must not be disrupted now, and what the user can do. It is an
   * empty string if the node can be disrupted. The runtime doesn't restart a needed node, and
   * delays its eviction. If nodes have this detail, the runtime restarts one at a time, because
   * each answer assumes that all other nodes stay up.
   */
  public static final String NEEDED = "needed";

  /**
   * The detail of a source that has data which a switchover would lose. It says which data, and
   * what the user can do. While it is present, the runtime restarts the source in place and refuses
   * its eviction, and the tools refuse a switchover. The plugin must still delay one that the spec
   * requests. It omits the detail if the annotation {@code upm.io/omit} gives the data up.
   */
  public static final String UNREPLICATED = "unreplicated";

  /**
   * The detail of a replica without which the primary's commits wait, such as the only synchronous
   * one. It is {@code true} or absent. Unlike {@link #NEEDED}, it delays nothing: UPM only warns
   * before a restart or an eviction.
   */
  public static final String BLOCKS_COMMITS = "blocksCommits";

  /**
   * The detail that says why a node can't be fenced, and what the user can do instead. The tools
   * refuse to fence it. If every node has it, the primary too, the topology has no fencing in its
   * mode, and the hub doesn't offer that. Report it also for a node that is unreachable.
   */
  public static final String FENCING_OBSTACLE = "fencingObstacle";

  /**
   * The detail of a source whose topology performs no switchover in its mode. It says why, and what
   * the user can do instead. The tools refuse a switchover.
   */
  public static final String SWITCHOVER_OBSTACLE = "switchoverObstacle";

  /**
   * The prefix of details that a client needs to connect, and that no Service shows. The console
   * lists them with the addresses, under the rest of their name, such as {@code masterName}. Any
   * one node may have them. They must not be secret.
   */
  public static final String CLIENT_SETTING = "client.";

  /** The Service that routes to a node. */
  public enum Route {
    READWRITE,
    READONLY
  }

  public NodeReport {
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(role, "role");
    Objects.requireNonNull(problem, "problem");
    Objects.requireNonNull(lagSeconds, "lagSeconds");
    Objects.requireNonNull(position, "position");
    Objects.requireNonNull(route, "route");
    details = Map.copyOf(details);
  }

  /** Returns a copy that also has these details. */
  public NodeReport withDetails(Map<String, ?> further) {
    var all = new HashMap<>(details);
    all.putAll(further);
    return new NodeReport(name, role, ready, problem, lagSeconds, position, route, all);
  }
}
