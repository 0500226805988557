package io.upm.spi.topology;

import io.upm.spi.instance.Health;
import java.util.Objects;
import java.util.Optional;

/**
 * A node as the runtime knows it.
 *
 * @param endpoint where it is
 * @param managed whether a Unit of that name runs in this cluster; what needs an agent is not to be
 *     had on a node that isn't
 * @param health what its agent said last; empty for a node without one, or when the agent is silent
 * @param attendant what it is, if it is none of the spec's {@linkplain TopologyManager#endpoints
 *     endpoints}
 * @param process what its agent said last of the engine's process. That was a moment ago, and an
 *     agent starts an engine again: by itself it is no proof that a node takes no writes
 * @param withdrawn whether it has a Unit, and no Pod that runs: Services don't lead to it. The
 *     process of a Pod that was deleted by force may still run, so this is no such proof either
 */
public record Node(
    Endpoint endpoint,
    boolean managed,
    Optional<Health> health,
    Optional<Attendant> attendant,
    ProcessPhase process,
    boolean withdrawn) {
  /** How far an engine's process is in its life. */
  public enum ProcessPhase {
    /** It is being set up or started, and has not served yet. */
    STARTING,
    /** It is there, whether it answers or not; also while it is being stopped. */
    RUNNING,
    /** There is none: it crashed, was stopped, or can't be started. */
    ENDED,
    /** The node has no agent, or that is silent or can't tell yet. */
    UNKNOWN
  }

  public Node {
    Objects.requireNonNull(endpoint, "endpoint");
    Objects.requireNonNull(health, "health");
    Objects.requireNonNull(attendant, "attendant");
    Objects.requireNonNull(process, "process");
  }

  /** One that isn't withdrawn. */
  public Node(
      Endpoint endpoint,
      boolean managed,
      Optional<Health> health,
      Optional<Attendant> attendant,
      ProcessPhase process) {
    this(endpoint, managed, health, attendant, process, false);
  }

  /** One whose process runs if its agent says that it answers, and is unknown otherwise. */
  public Node(
      Endpoint endpoint, boolean managed, Optional<Health> health, Optional<Attendant> attendant) {
    this(
        endpoint,
        managed,
        health,
        attendant,
        health.filter(Health::alive).isPresent() ? ProcessPhase.RUNNING : ProcessPhase.UNKNOWN);
  }

  /** One of the spec's endpoints. */
  public Node(Endpoint endpoint, boolean managed, Optional<Health> health) {
    this(endpoint, managed, health, Optional.empty());
  }

  public String name() {
    return endpoint.name();
  }

  /** The same node, whose process is in that phase. */
  public Node withProcess(ProcessPhase phase) {
    return new Node(endpoint, managed, health, attendant, phase, withdrawn);
  }

  /** The same node, {@linkplain #withdrawn withdrawn} or not. */
  public Node withWithdrawn(boolean value) {
    return new Node(endpoint, managed, health, attendant, process, value);
  }

  /** A fact of its {@link #health}; empty when its agent is silent, or doesn't tell that one. */
  public Optional<String> fact(String name) {
    return health.map(said -> said.facts().get(name));
  }
}
