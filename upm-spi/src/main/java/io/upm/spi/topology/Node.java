package io.upm.spi.topology;

import io.upm.spi.instance.Health;
import java.util.Objects;
import java.util.Optional;

/**
 * A database node as the runtime knows it.
 *
 * @param endpoint its address
 * @param managed whether a Unit of that name runs in this cluster; features that need an agent are
 *     unavailable on other nodes
 * @param health its agent's last report; empty if it has no agent, or the agent is unreachable
 * @param attendant its description as an auxiliary unit, if it is not one of the spec's {@linkplain
 *     TopologyManager#endpoints endpoints}
 * @param process the phase of the engine's process that its agent last reported. The report is
 *     slightly old, and an agent restarts its engine, so this alone doesn't prove that a node
 *     accepts no writes
 * @param withdrawn whether it has a Unit but no running Pod, so that Services don't route to it.
 *     The process of a force-deleted Pod may still run, so this doesn't prove that either
 * @param tls how to verify its server; empty if its set doesn't request that
 */
public record Node(
    Endpoint endpoint,
    boolean managed,
    Optional<Health> health,
    Optional<Attendant> attendant,
    ProcessPhase process,
    boolean withdrawn,
    Optional<NodeTls> tls) {
  /** The lifecycle phase of an engine's process. */
  public enum ProcessPhase {
    /** It is being initialized or started, and has not been ready yet. */
    STARTING,
    /** The process exists, whether it responds or not. This includes its shutdown. */
    RUNNING,
    /** There is no process: it crashed, was stopped, or can't be started. */
    ENDED,
    /** The node has no agent, or the agent is unreachable or doesn't know yet. */
    UNKNOWN
  }

  public Node {
    Objects.requireNonNull(endpoint, "endpoint");
    Objects.requireNonNull(health, "health");
    Objects.requireNonNull(attendant, "attendant");
    Objects.requireNonNull(process, "process");
    Objects.requireNonNull(tls, "tls");
  }

  /** Creates a node without a known CA. */
  public Node(
      Endpoint endpoint,
      boolean managed,
      Optional<Health> health,
      Optional<Attendant> attendant,
      ProcessPhase process,
      boolean withdrawn) {
    this(endpoint, managed, health, attendant, process, withdrawn, Optional.empty());
  }

  /** Creates a node that isn't withdrawn. */
  public Node(
      Endpoint endpoint,
      boolean managed,
      Optional<Health> health,
      Optional<Attendant> attendant,
      ProcessPhase process) {
    this(endpoint, managed, health, attendant, process, false);
  }

  /**
   * Creates a node whose process is running if its agent reports it as alive, and unknown
   * otherwise.
   */
  public Node(
      Endpoint endpoint, boolean managed, Optional<Health> health, Optional<Attendant> attendant) {
    this(
        endpoint,
        managed,
        health,
        attendant,
        health.filter(Health::alive).isPresent() ? ProcessPhase.RUNNING : ProcessPhase.UNKNOWN);
  }

  /** Creates a node that is one of the spec's endpoints. */
  public Node(Endpoint endpoint, boolean managed, Optional<Health> health) {
    this(endpoint, managed, health, Optional.empty());
  }

  public String name() {
    return endpoint.name();
  }

  /** Returns a copy whose process is in that phase. */
  public Node withProcess(ProcessPhase phase) {
    return new Node(endpoint, managed, health, attendant, phase, withdrawn, tls);
  }

  /** Returns a copy that is {@linkplain #withdrawn withdrawn} or not. */
  public Node withWithdrawn(boolean value) {
    return new Node(endpoint, managed, health, attendant, process, value, tls);
  }

  /** Returns a copy whose server has to be verified in this way. */
  public Node withTls(NodeTls value) {
    return new Node(endpoint, managed, health, attendant, process, withdrawn, Optional.of(value));
  }

  /**
   * Returns a fact of its {@link #health}, or empty if its agent is unreachable or doesn't report
   * that fact.
   */
  public Optional<String> fact(String name) {
    return health.map(reported -> reported.facts().get(name));
  }
}
