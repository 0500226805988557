package io.upm.spi.topology;

import io.upm.spi.Problem;
import java.util.List;
import java.util.Optional;

/**
 * Manages replication or a cluster of one resource kind. The host calls, for one object at a time:
 *
 * <pre>observe (I/O, bounded) → decide (pure) → act (I/O, one step) … → report (pure)</pre>
 *
 * <p>Different objects are served at the same time, so an implementation keeps no state of its own.
 *
 * @param <S> record of {@code spec}
 * @param <O> what is observed; carries the time of the observation, as decide has no clock
 */
public interface TopologyManager<S extends Record, O> {
  TopologyDescriptor<S> descriptor();

  /**
   * Everything that is wrong with a spec; asked at admission, and again before each observation.
   * Pure.
   */
  List<Problem> validate(S spec);

  /** The nodes that a spec names; by default what a {@link TopologySpec} says. Pure. */
  default List<Endpoint> endpoints(S spec) {
    return speaking(spec, "endpoints").endpoints();
  }

  /**
   * Names of Units that take part beside those nodes. Each that is there is among {@link
   * Nodes#all()} as an {@link Attendant}, at its engine's first port for clients. Pure.
   *
   * @param memory may name those that the spec no longer does, and that have to be told so
   */
  default List<String> attendants(S spec, Memory memory) {
    return List.of();
  }

  /**
   * Names of other topology objects in the same namespace, of any kind, whose {@linkplain
   * Nodes#report reports} it reads. It is looked at again as soon as a node of one of them comes,
   * goes, or changes its role, route or readiness. Pure.
   */
  default List<String> follows(S spec) {
    return List.of();
  }

  /** The passwords that it needs; by default what a {@link TopologySpec} says. Pure. */
  default List<CredentialRef> credentials(S spec) {
    return speaking(spec, "credentials").credentials();
  }

  /**
   * Type of the read-write and read-only Services, such as {@code ClusterIP}; by default what a
   * {@link TopologySpec} says. Pure.
   */
  default String serviceType(S spec) {
    return speaking(spec, "serviceType").serviceType();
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
   * Whether a planned change is about to interrupt writes, or does so now. Proxies that {@linkplain
   * #follows follow} this topology hold new statements meanwhile. By default that is while an
   * intent of kind {@code switchover} is remembered. Pure.
   *
   * @param next what {@link #decide} has just returned
   */
  default boolean isSwitchingOver(Decision next, Memory memory) {
    return memory.intent().filter(intent -> intent.kind().equals("switchover")).isPresent();
  }

  /** Reads every node in parallel, each read bounded. The only method that reads. */
  O observe(S spec, Nodes nodes);

  /**
   * The one next step, or nothing, or what is awaited. Pure: the same arguments, the same decision.
   */
  Decision decide(S spec, O observed, Memory memory);

  /**
   * Re-checks the step's precondition and does it. Idempotent. The only method that changes a node.
   *
   * @throws io.upm.spi.PluginException when the precondition no longer holds, or the step failed
   */
  void act(Step step, S spec, Nodes nodes);

  /**
   * What is told to users, and where clients are routed: observed roles, never wished ones. Pure.
   */
  TopologyReport report(S spec, O observed, Memory memory);

  /**
   * The spec for a UnitSet that asks for one of the engine's modes; empty when this manager doesn't
   * serve that mode. Pure.
   *
   * @param set the UnitSet
   * @param current what the object holds now, so that a chosen source stays chosen
   */
  Optional<S> specFor(SetView set, Optional<S> current);

  /**
   * The same, for an object that has been managed for a while: another node than the one that its
   * spec prefers may have taken over since. Pure.
   *
   * @param memory what the object remembers
   */
  default Optional<S> specFor(SetView set, Optional<S> current, Memory memory) {
    return specFor(set, current);
  }

  /**
   * The node that takes over from one that is about to be restarted or removed: {@link #specFor}
   * names it when that one is {@link SetView#restarting}. Empty when none can, or none needs to; it
   * is then restarted as it is, but not removed. Pure.
   *
   * @param spec what the object holds now
   * @param node name of a node
   */
  default Optional<String> successor(S spec, String node) {
    return Optional.empty();
  }

  private TopologySpec speaking(S spec, String method) {
    if (spec instanceof TopologySpec speaking) {
      return speaking;
    }
    throw new IllegalStateException(
        "%s has to implement %s(spec), or %s has to implement TopologySpec"
            .formatted(getClass().getName(), method, spec.getClass().getName()));
  }
}
