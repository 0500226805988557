package io.upm.runtime;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.upm.runtime.kube.Informers;
import io.upm.runtime.lease.LeaseElection;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Releases the Lease of a leader whose process has terminated, so that the next leader doesn't have
 * to wait for it to expire. Only the kubelet's container status counts as proof: the process of a
 * deleted Pod may still be running.
 */
final class DeadLeaderDetector implements ResourceEventHandler<Pod>, AutoCloseable {
  /** The name of the runtime's container. The Pod may also have injected sidecars. */
  static final String CONTAINER = "runtime";

  private static final Logger LOG = LoggerFactory.getLogger(DeadLeaderDetector.class);
  private static final int CONFLICT = 409;

  /** The kubelet reports times in whole seconds. */
  private static final Duration PRECISION = Duration.ofSeconds(1);

  private final KubernetesClient client;
  private final Controllers.Scope scope;
  private final AtomicReference<@Nullable SharedIndexInformer<Pod>> currentInformer =
      new AtomicReference<>();

  DeadLeaderDetector(KubernetesClient client, Controllers.Scope scope) {
    this.client = client;
    this.scope = scope;
  }

  /** Starts watching the Pod of a new leader. It doesn't block. */
  void watchLeader(String leader) {
    close();
    if (!leader.isEmpty() && !leader.equals(scope.instance())) {
      SharedIndexInformer<Pod> informer =
          client.pods().inNamespace(scope.namespace()).withName(leader).runnableInformer(0);
      informer.addEventHandler(this);
      currentInformer.set(informer);
      Informers.startInBackground(informer);
    }
  }

  @Override
  public void onAdd(Pod pod) {
    releaseIfTerminated(pod);
  }

  @Override
  public void onUpdate(Pod before, Pod pod) {
    releaseIfTerminated(pod);
  }

  @Override
  public void onDelete(Pod pod, boolean stateUnknown) {
    releaseIfTerminated(pod);
  }

  private void releaseIfTerminated(Pod pod) {
    if (lastTermination(pod).isEmpty()) {
      return;
    }
    var leases = client.leases().inNamespace(scope.namespace());
    try {
      Lease lease = leases.withName(LeaseElection.LEASE).get();
      if (lease != null && isHeldByDeadProcess(lease, pod)) {
        lease.getSpec().setHolderIdentity("");
        // The update fails if the Lease has changed, because a new process in the same Pod may hold
        // it by now.
        leases.resource(lease).update();
        LOG.info(
            "Released the Lease, because the process of leader {} has terminated",
            pod.getMetadata().getName());
      }
    } catch (KubernetesClientException e) {
      // A conflict means that there is a new leader. Errors during shutdown are expected too.
      boolean closed = currentInformer.get() == null;
      if (e.getCode() != CONFLICT && !closed) {
        LOG.warn(
            "The Lease of a terminated leader couldn't be released, so the election"
                + " waits until it expires",
            e);
      }
    }
  }

  /** Whether the process that last renewed the Lease has terminated since. */
  static boolean isHeldByDeadProcess(Lease lease, Pod pod) {
    boolean isHolder = pod.getMetadata().getName().equals(lease.getSpec().getHolderIdentity());
    return isHolder
        && lease.getSpec().getRenewTime() != null
        && lastTermination(pod)
            .filter(end -> lease.getSpec().getRenewTime().toInstant().isBefore(end.plus(PRECISION)))
            .isPresent();
  }

  /** Returns when the runtime's container last terminated. */
  private static Optional<Instant> lastTermination(Pod pod) {
    if (pod.getStatus() == null) {
      return Optional.empty();
    }
    return pod.getStatus().getContainerStatuses().stream()
        .filter(container -> container.getName().equals(CONTAINER))
        .flatMap(DeadLeaderDetector::states)
        .map(ContainerState::getTerminated)
        .filter(DeadLeaderDetector::isConfirmedTermination)
        .map(end -> Instant.parse(end.getFinishedAt()))
        .max(Comparator.naturalOrder());
  }

  /**
   * The kubelet also reports a container that it has lost track of as terminated, usually without
   * timestamps.
   */
  private static boolean isConfirmedTermination(@Nullable ContainerStateTerminated end) {
    return end != null
        && end.getFinishedAt() != null
        && !"ContainerStatusUnknown".equals(end.getReason());
  }

  private static Stream<ContainerState> states(ContainerStatus container) {
    return Stream.of(container.getState(), container.getLastState()).filter(Objects::nonNull);
  }

  @Override
  public void close() {
    SharedIndexInformer<Pod> previous = currentInformer.getAndSet(null);
    if (previous != null) {
      previous.close();
    }
  }
}
