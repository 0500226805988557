package io.upm.runtime.unit;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.upm.api.GrpcCall;
import io.upm.runtime.agent.AgentTarget;
import io.upm.runtime.agent.DesiredAgent;
import io.upm.spi.Problem;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * What to do for a Unit.
 *
 * @param problems why its spec is invalid; if there are any, nothing is created or changed
 * @param configMap the desired ConfigMap with the instance document; empty to leave it unchanged
 * @param claims the desired PVCs
 * @param pod what to do about the Pod
 * @param agent the agent to attach; empty to detach
 * @param agentStep what to do about an outdated agent
 * @param restore what to do for an empty data volume that needs a restore; empty for nothing
 * @param awaited what the Unit is waiting for
 * @param recheck when to reconcile again without an event
 */
public record UnitDecision(
    List<Problem> problems,
    Optional<ConfigMap> configMap,
    List<PersistentVolumeClaim> claims,
    PodStep pod,
    Optional<Attachment> agent,
    Optional<AgentStep> agentStep,
    Optional<RestoreStep> restore,
    Optional<Awaited> awaited,
    Optional<Duration> recheck) {

  private static final Duration AGENT_UPGRADE_RETRY = Duration.ofMinutes(5);

  /**
   * What a Unit is waiting for.
   *
   * @param predicate a clause that describes the wait
   * @param unblock what the user can do; empty if no action is needed
   */
  public record Awaited(String predicate, String unblock) {
    static Awaited of(String predicate) {
      return new Awaited(predicate, "");
    }

    public String message() {
      return unblock.isEmpty() ? predicate : predicate + "; " + unblock;
    }
  }

  /** An agent and its desired state. */
  public record Attachment(AgentTarget target, DesiredAgent desired) {}

  /**
   * A decision that leaves the instance document, the PVCs and the agent's version as they are, and
   * starts no restore.
   */
  static UnitDecision hold(
      List<Problem> problems, PodStep pod, Optional<Attachment> agent, Optional<Awaited> awaited) {
    return new UnitDecision(
        problems,
        Optional.empty(),
        List.of(),
        pod,
        agent,
        Optional.empty(),
        Optional.empty(),
        awaited,
        Optional.empty());
  }

  /** A decision that applies a valid spec. */
  static UnitDecision apply(
      ConfigMap configMap,
      List<PersistentVolumeClaim> claims,
      PodStep pod,
      Optional<Attachment> agent,
      Optional<AgentStep> agentStep,
      Optional<RestoreStep> restore,
      Optional<Awaited> awaited,
      Optional<Duration> recheck) {
    return new UnitDecision(
        List.of(),
        Optional.of(configMap),
        claims,
        pod,
        agent,
        agentStep,
        restore,
        awaited,
        recheck);
  }

  /** Returns the decision as it was carried out after a refused write, which keeps the Pod. */
  UnitDecision withoutDeletion() {
    return pod instanceof PodStep.Delete delete
        ? new UnitDecision(
            problems,
            configMap,
            claims,
            new PodStep.Keep(delete.pod(), Optional.empty(), false),
            agent,
            agentStep,
            restore,
            awaited,
            recheck)
        : this;
  }

  UnitDecision withDesiredAgent(UnaryOperator<DesiredAgent> change) {
    return new UnitDecision(
        problems,
        configMap,
        claims,
        pod,
        agent.map(one -> new Attachment(one.target(), change.apply(one.desired()))),
        agentStep,
        restore,
        awaited,
        recheck);
  }

  UnitDecision withRecheckWithin(Duration limit) {
    return new UnitDecision(
        problems,
        configMap,
        claims,
        pod,
        agent,
        agentStep,
        restore,
        awaited,
        recheck.filter(delay -> delay.compareTo(limit) < 0).or(() -> Optional.of(limit)));
  }

  /** Returns the decision with a refused agent upgrade, which is retried later. */
  UnitDecision withAgentRefused(List<String> messages) {
    return messages.isEmpty()
        ? this
        : new UnitDecision(
            problems,
            configMap,
            claims,
            pod,
            agent,
            Optional.of(new AgentStep.Refused(String.join(" ", messages))),
            restore,
            awaited,
            recheck.or(() -> Optional.of(AGENT_UPGRADE_RETRY)));
  }

  /** What to do for an empty data volume that needs a restore. */
  public sealed interface RestoreStep {
    /** Returns what the engine is waiting for, or empty if it has data. */
    Optional<Awaited> awaited();

    /** Create this restore call. */
    record Create(GrpcCall call, Optional<Awaited> awaited) implements RestoreStep {}

    /** Cancel this call, which is no longer wanted. */
    record Cancel(GrpcCall call, Optional<Awaited> awaited) implements RestoreStep {}

    /** No call can be created yet, because the Backup isn't usable. */
    record AwaitBackup(Optional<Awaited> awaited) implements RestoreStep {}

    /** Create no call. A backup may lack some of the lost data, so the user has to decide. */
    record AskUser(Optional<Awaited> awaited) implements RestoreStep {}

    /** The call has failed, and stays until the user deletes it or changes the spec. */
    record Failed(Optional<Awaited> awaited) implements RestoreStep {}

    /** The call exists and hasn't failed. */
    record Await(Optional<Awaited> awaited) implements RestoreStep {}
  }

  /** What to do about the Pod. */
  public sealed interface PodStep {
    /**
     * Keep the Pod, and change at most its labels and annotations.
     *
     * @param patch a JSON merge patch; empty for none
     * @param current whether the Pod matches the current template
     */
    record Keep(Pod pod, Optional<String> patch, boolean current) implements PodStep {}

    /**
     * Resize the engine's container in place.
     *
     * @param metadata a JSON merge patch to apply first; empty for none
     * @param resources the strategic merge patch that requests the resources; empty if they were
     *     already requested
     * @param hash the hash of the template with those resources
     */
    record Resize(Pod pod, Optional<String> metadata, Optional<String> resources, String hash)
        implements PodStep {}

    /** Create the Pod. */
    record Create(Pod pod) implements PodStep {}

    /**
     * Delete the Pod. Another one is created when it is gone.
     *
     * @param force whether the Pod can no longer be running, so that no kubelet has to confirm the
     *     deletion
     * @param replacement the next Pod, if this one could keep running; nothing is deleted if
     *     Kubernetes would refuse the replacement
     */
    record Delete(Pod pod, String reason, boolean force, Optional<Pod> replacement)
        implements PodStep {
      static Delete of(Pod pod, String reason) {
        return new Delete(pod, reason, false, Optional.empty());
      }

      static Delete forced(Pod pod, String reason) {
        return new Delete(pod, reason, true, Optional.empty());
      }
    }

    /** Do nothing, for the given reason. */
    record Wait(String reason) implements PodStep {}
  }
}
