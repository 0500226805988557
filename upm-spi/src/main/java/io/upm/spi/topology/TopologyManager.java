package io.upm.spi.topology;

import io.upm.spi.Problem;
import java.util.List;
import java.util.Optional;

/**
 * Manages replication or a cluster for one kind of custom resource. For each object, the runtime
 * calls in sequence:
 *
 * <pre>observe (I/O, bounded) → decide (pure) → act (I/O, one step) … → report (pure)</pre>
 *
 * <p>Different objects are reconciled concurrently, so an implementation must be stateless.
 *
 * @param <S> the record of {@code spec}
 * @param <O> the observation; it carries its own time, because {@code decide} has no clock
 */
public interface TopologyManager<S extends Record, O> {
  TopologyDescriptor<S> descriptor();

  /**
   * Returns all problems of a spec. It is called at admission, and again before each observation.
   * Pure.
   */
  List<Problem> validate(S spec);

  /** Returns the nodes that a spec names. The default delegates to {@link TopologySpec}. Pure. */
  default List<Endpoint> endpoints(S spec) {
    return asTopologySpec(spec, "endpoints").endpoints();
  }

  /**
   * Returns the names of auxiliary Units that take part in addition to those nodes. Each one that
   * exists is in {@link Nodes#all()} as an {@link Attendant}, at its engine's first client port.
   * Pure.
   *
   * @param memory may name Units that were removed from the spec and still have to be reconfigured
   */
  default List<String> attendants(S spec, Memory memory) {
    return List.of();
  }

  /**
   * Returns the names of other topology objects in the same namespace, of any kind, whose
   * {@linkplain Nodes#report reports} this one reads. It is reconciled again as soon as one of
   * their nodes is added or removed, or changes its role, route or readiness. Pure.
   */
  default List<String> follows(S spec) {
    return List.of();
  }

  /**
   * Returns the passwords that the manager needs. The default delegates to {@link TopologySpec}.
   * Pure.
   */
  default List<CredentialRef> credentials(S spec) {
    return asTopologySpec(spec, "credentials").credentials();
  }

  /**
   * Returns the type of the read-write and read-only Services, such as {@code ClusterIP}. The
   * default delegates to {@link TopologySpec}. Pure.
   */
  default String serviceType(S spec) {
    return asTopologySpec(spec, "serviceType").serviceType();
  }

  /**
   * Whether a topology of several nodes gets a read-only Service. Return false if every node
   * accepts writes, because that Service would have no endpoints. Pure.
   */
  default boolean hasReadOnlyService() {
    return true;
  }

  /**
   * Whether the topology has Services and Pod labels of its own. Return false if its nodes have no
   * roles, so that clients use the UnitSet's Service. Pure.
   */
  default boolean hasServices() {
    return true;
  }

  /**
   * Whether a planned change is interrupting writes, or is about to. Proxies that {@linkplain
   * #follows follow} this topology hold new statements in the meantime. By default that is while an
   * intent of kind {@code switchover} is in progress. Pure.
   *
   * @param next what {@link #decide} has just returned
   */
  default boolean isSwitchingOver(Decision next, Memory memory) {
    return memory.intent().filter(intent -> intent.kind().equals("switchover")).isPresent();
  }

  /**
   * Returns conditions to add to the object's status. The runtime's own types, such as {@code
   * TopologyReady}, can't be replaced. Pure.
   */
  default List<TopologyCondition> conditions(S spec, O observed) {
    return List.of();
  }

  /**
   * Reads every node in parallel, each with a timeout. Decisions and reports use no other readings.
   */
  O observe(S spec, Nodes nodes);

  /**
   * Returns the one next step, nothing, or what to wait for. Pure: the same arguments must give the
   * same decision.
   */
  Decision decide(S spec, O observed, Memory memory);

  /**
   * Rechecks the step's precondition and performs the step. It must be idempotent, and is the only
   * method that changes a node.
   *
   * @throws io.upm.spi.PluginException if the precondition no longer holds, or the step failed
   */
  void act(Step step, S spec, Nodes nodes);

  /**
   * Returns the status for users and the routes for clients. Both must use observed roles, never
   * desired ones. Pure.
   */
  TopologyReport report(S spec, O observed, Memory memory);

  /**
   * Returns the topology spec for a UnitSet in one of the engine's modes, or empty if this manager
   * doesn't support that mode. Pure.
   *
   * @param set the UnitSet
   * @param current the object's current spec, so that the preferred primary can be kept
   */
  Optional<S> specFor(SetView set, Optional<S> current);

  /**
   * Returns the topology spec for an object that already has persisted state. A node other than the
   * preferred one may have become the primary since. Pure.
   *
   * @param memory the object's persisted state
   */
  default Optional<S> specFor(SetView set, Optional<S> current, Memory memory) {
    return specFor(set, current);
  }

  /**
   * Returns the switchover target for a node that is about to be restarted or removed. {@link
   * #specFor} names it when that node is {@link SetView#restarting}. Returns empty if no node can
   * take over, or none needs to. The node is then restarted as it is, but not removed. Pure.
   *
   * @param spec the object's current spec
   * @param node the name of a node
   */
  default Optional<String> successor(S spec, String node) {
    return Optional.empty();
  }

  /**
   * Returns the switchover target for an object that has persisted state, which may rule out some
   * nodes. The runtime calls this form. Pure.
   *
   * @param memory the object's persisted state
   */
  default Optional<String> successor(S spec, String node, Memory memory) {
    return successor(spec, node);
  }

  /**
   * Returns why a node's volumes must not be deleted now, and what the user can do, in complete
   * sentences. Returns empty if the other nodes have all that it has, and can refill it.
   *
   * <p>The runtime asks right before it replaces a replica's volumes, with a fresh observation
   * whose report is ready. It deletes nothing if this fails or times out, and asks again later. The
   * call runs beside the object's reconciliation and delays no failover, so it may read what is too
   * expensive for {@link #observe}. It must change nothing.
   *
   * <p>It asks about the {@linkplain Memory#source source} only if there is no {@link #successor},
   * and all nodes have the route {@code READWRITE} and the detail {@link NodeReport#NEEDED}.
   *
   * <p>The default relies on {@link io.upm.spi.EnginePlugin#refillsEmptyUnits} alone.
   */
  default Optional<String> replacementObstacle(
      S spec, O observed, Memory memory, String node, Nodes nodes) {
    return Optional.empty();
  }

  private TopologySpec asTopologySpec(S spec, String method) {
    if (spec instanceof TopologySpec topologySpec) {
      return topologySpec;
    }
    throw new IllegalStateException(
        "%s has to implement %s(spec), or %s has to implement TopologySpec"
            .formatted(getClass().getName(), method, spec.getClass().getName()));
  }

  /**
   * Whether the decision after this one may use the same observation, which saves time while
   * clients wait. That is safe only if it needs no reading from after the memory was persisted, and
   * its step rechecks the node. Pure.
   */
  default boolean reusesObservationAfter(Decision.Remember remembered, Memory before) {
    return false;
  }
}
