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
import io.upm.runtime.lease.Election;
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
 * Lets go of the lease of a leader whose process has ended, so that the next one need not wait for
 * the lease to do so. That it has ended is what the kubelet beside it says; a Pod that is merely
 * gone may have a process that runs on.
 */
final class EndedLeader implements ResourceEventHandler<Pod>, AutoCloseable {
  /** Name of the runtime's container, beside which others may have been put. */
  static final String CONTAINER = "runtime";

  private static final Logger LOG = LoggerFactory.getLogger(EndedLeader.class);
  private static final int CONFLICT = 409;

  /** A kubelet tells the time in whole seconds. */
  private static final Duration PRECISION = Duration.ofSeconds(1);

  private final KubernetesClient client;
  private final Controllers.Scope scope;
  private final AtomicReference<@Nullable SharedIndexInformer<Pod>> watched =
      new AtomicReference<>();

  EndedLeader(KubernetesClient client, Controllers.Scope scope) {
    this.client = client;
    this.scope = scope;
  }

  /** Looks at the Pod of a new leader from here on. Returns at once. */
  void follow(String leader) {
    close();
    if (!leader.isEmpty() && !leader.equals(scope.instance())) {
      SharedIndexInformer<Pod> informer =
          client.pods().inNamespace(scope.namespace()).withName(leader).runnableInformer(0);
      informer.addEventHandler(this);
      watched.set(informer);
      informer.start();
    }
  }

  @Override
  public void onAdd(Pod pod) {
    look(pod);
  }

  @Override
  public void onUpdate(Pod before, Pod pod) {
    look(pod);
  }

  @Override
  public void onDelete(Pod pod, boolean stateUnknown) {
    look(pod);
  }

  private void look(Pod pod) {
    if (ended(pod).isEmpty()) {
      return;
    }
    var leases = client.leases().inNamespace(scope.namespace());
    try {
      Lease lease = leases.withName(Election.LEASE).get();
      if (lease != null && isLeftOver(lease, pod)) {
        lease.getSpec().setHolderIdentity("");
        // Only as it was seen: a new process of the same Pod may hold it by now.
        leases.resource(lease).update();
        LOG.info("the process of {}, which led, has ended", pod.getMetadata().getName());
      }
    } catch (KubernetesClientException e) {
      // Another one leads already, or this process ends.
      boolean over = watched.get() == null;
      if (e.getCode() != CONFLICT && !over) {
        LOG.warn("the lease of a leader that ended stays until its time is over", e);
      }
    }
  }

  /** Whether the process that renewed a lease last has ended since. */
  static boolean isLeftOver(Lease lease, Pod pod) {
    boolean its = pod.getMetadata().getName().equals(lease.getSpec().getHolderIdentity());
    return its
        && lease.getSpec().getRenewTime() != null
        && ended(pod)
            .filter(end -> lease.getSpec().getRenewTime().toInstant().isBefore(end.plus(PRECISION)))
            .isPresent();
  }

  /** When the Pod's latest process that is over ended. */
  private static Optional<Instant> ended(Pod pod) {
    if (pod.getStatus() == null) {
      return Optional.empty();
    }
    return pod.getStatus().getContainerStatuses().stream()
        .filter(container -> container.getName().equals(CONTAINER))
        .flatMap(EndedLeader::states)
        .map(ContainerState::getTerminated)
        .filter(EndedLeader::wasSeenToEnd)
        .map(end -> Instant.parse(end.getFinishedAt()))
        .max(Comparator.naturalOrder());
  }

  /** A kubelet also reports a container that it has lost as terminated, usually without times. */
  private static boolean wasSeenToEnd(@Nullable ContainerStateTerminated end) {
    return end != null
        && end.getFinishedAt() != null
        && !"ContainerStatusUnknown".equals(end.getReason());
  }

  private static Stream<ContainerState> states(ContainerStatus container) {
    return Stream.of(container.getState(), container.getLastState()).filter(Objects::nonNull);
  }

  @Override
  public void close() {
    SharedIndexInformer<Pod> former = watched.getAndSet(null);
    if (former != null) {
      former.close();
    }
  }
}
