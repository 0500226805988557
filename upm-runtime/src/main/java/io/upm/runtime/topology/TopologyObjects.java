package io.upm.runtime.topology;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.upm.api.ServiceSpec;
import io.upm.operations.operation.BlockedCommits;
import io.upm.runtime.topology.standby.StandbyRole;
import io.upm.spi.Problem;
import io.upm.spi.topology.SetView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Manages the topology objects that the runtime creates for UnitSets with {@code spec.topology}.
 */
public interface TopologyObjects {
  /**
   * Creates or updates a UnitSet's topology object, which has the UnitSet's name. Writes nothing if
   * nothing changed.
   *
   * @param engine the value of {@code spec.type}
   * @param service the settings of its Services
   * @return the problems; if there are any, nothing was written
   */
  List<Problem> applyOwned(
      String engine,
      String namespace,
      SetView set,
      Optional<ServiceSpec> service,
      OwnerReference owner);

  /** Deletes the object that {@link #applyOwned} created, if it exists and this UnitSet owns it. */
  void deleteOwned(String engine, String namespace, String set, String ownerUid);

  /** Returns the state of a UnitSet's topology object, or empty if there is none. */
  Optional<TopologyState> state(String engine, String namespace, String name);

  /**
   * Returns which nodes in a namespace have current data, by node name, across all topology
   * objects. A node is missing if no topology has a valid report about it.
   */
  default Map<String, NodeFitness> fitness(String namespace) {
    return Map.of();
  }

  /**
   * Returns a node that can take over before another one is restarted or removed. This calls the
   * plugin, so it costs more than {@link #state} and should only be used when a switchover is due.
   *
   * @param node the primary
   * @return empty if there is no successor or no object, if a switchover would lose data, or if the
   *     plugin fails
   */
  Optional<String> successor(String engine, String namespace, String name, String node);

  /**
   * Asks the plugin why a replica's volumes must not be deleted now. This queries the servers.
   *
   * @return empty only if the plugin has just agreed
   */
  Optional<String> replacementObstacle(String engine, String namespace, String name, String node);

  /** Returns where an online upgrade routes the object's clients; empty outside of one. */
  default Optional<ClientRoute> clientRoute(String engine, String namespace, String name) {
    return Optional.empty();
  }

  /** Sets or removes that route. Writes nothing if the object has it, or doesn't exist. */
  default void routeClients(
      String engine, String namespace, String name, Optional<ClientRoute> route) {}

  /** Whether the object's proxies have reacted to a route that holds their clients. */
  default boolean holdsClients(String namespace, String name) {
    return false;
  }

  /** Calls the listener with namespace and name after each change of a topology object's status. */
  void onChange(java.util.function.BiConsumer<String, String> listener);

  /**
   * A summary of a topology object's status.
   *
   * @param ready whether the topology matches its spec
   * @param message its status message
   * @param source the primary; empty if there is none
   * @param nodes the names of its nodes at the last reconciliation
   * @param pending the nodes that it hasn't observed to be ready since their engine started
   * @param needed each node's {@link io.upm.spi.topology.NodeReport#NEEDED} detail, if it has one
   * @param current whether the status describes the current spec and engine processes. It doesn't
   *     until this runtime has observed them, or while its observations fail
   * @param blockedCommits the replicas without which commits wait
   */
  record TopologyState(
      boolean ready,
      String message,
      String source,
      Set<String> nodes,
      Set<String> pending,
      Map<String, String> needed,
      StandbyRole standby,
      boolean current,
      BlockedCommits blockedCommits) {
    /** Creates a current state. */
    public TopologyState(
        boolean ready,
        String message,
        String source,
        Set<String> nodes,
        Set<String> pending,
        Map<String, String> needed,
        StandbyRole standby) {
      this(
          ready,
          message,
          source,
          nodes,
          pending,
          needed,
          standby,
          /* current= */ true,
          BlockedCommits.NONE);
    }

    /** Creates the state of a set that has nothing to do with other clusters. */
    public TopologyState(
        boolean ready,
        String message,
        String source,
        Set<String> nodes,
        Set<String> pending,
        Map<String, String> needed) {
      this(ready, message, source, nodes, pending, needed, StandbyRole.NONE);
    }

    public TopologyState {
      nodes = Set.copyOf(nodes);
      pending = Set.copyOf(pending);
      needed = Map.copyOf(needed);
    }

    /** Creates the state of a topology that can spare any node. */
    public TopologyState(
        boolean ready, String message, String source, Set<String> nodes, Set<String> pending) {
      this(ready, message, source, nodes, pending, Map.of());
    }

    /** Creates the state that a plan needs. */
    public TopologyState(boolean ready, String message, String source, BlockedCommits blocked) {
      this(
          ready,
          message,
          source,
          Set.of(),
          Set.of(),
          Map.of(),
          StandbyRole.NONE,
          /* current= */ true,
          blocked);
    }

    /** Creates the state of a topology whose nodes are unknown. */
    public TopologyState(boolean ready, String message, String source) {
      this(ready, message, source, Set.of(), Set.of());
    }
  }
}
