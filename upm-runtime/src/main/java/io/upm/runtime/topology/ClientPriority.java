package io.upm.runtime.topology;

import io.upm.runtime.kube.QuietPeriods;
import io.upm.spi.topology.FollowedTopology;
import io.upm.spi.topology.Memory;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Puts what waiting clients need before a topology's bookkeeping. Not thread-safe. */
final class ClientPriority {
  /**
   * How long proxies may take to route to a new primary before the topology continues. Their
   * clients wait for that, but not for the Pod labels and the status, whose updates keep the
   * machine busy.
   */
  private static final Duration REROUTING_HEAD_START = Duration.ofMillis(500);

  /**
   * The Service's update takes effect, and the successor's clients and replicas log in, before the
   * bookkeeping begins.
   */
  private static final Duration LOGIN_HEAD_START = Duration.ofMillis(100);

  /**
   * A Service's update keeps the control plane and kube-proxy busy for longer than a proxy needs to
   * release its clients.
   */
  private static final Duration SERVICE_DELAY_WITH_PROXIES = Duration.ofMillis(80);

  /** Most changes of the primary have ended by then. An Event keeps its own time. */
  private static final Executor AFTER_URGENT_STEPS =
      CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Thread::startVirtualThread);

  private final QuietPeriods quiet;
  private final String namespace;
  private final ReportRegistry.Subscription subscription;
  private boolean urgent;
  private Optional<String> servingSource = Optional.empty();
  private volatile boolean promoted;

  ClientPriority(QuietPeriods quiet, String namespace, ReportRegistry.Subscription subscription) {
    this.quiet = quiet;
    this.namespace = namespace;
    this.subscription = subscription;
  }

  /**
   * Notes an observation. Returns whether a switchover is about to hold clients, and then postpones
   * the namespace's other work.
   */
  boolean prepare(ReconcileResult result, Memory memory) throws InterruptedException {
    boolean wasUrgent = urgent;
    urgent =
        isRerouting()
            || (memory.source().isPresent()
                && result.phase(memory) != FollowedTopology.Phase.STEADY);
    if (!urgent) {
      servingSource = memory.source();
    }
    if (wasUrgent || !result.switchingOver()) {
      return false;
    }
    quiet.beginWhenIdle(namespace);
    return true;
  }

  /**
   * Lets a step release the proxies' clients as soon as it has made the persisted source writable.
   */
  void beforeStep(ObservedNodes nodes, Memory memory) {
    nodes.onWritable(name ->
        promoted = memory.source().equals(Optional.of(name)) && subscription.publishWritable(name));
  }

  /** Waits only if a new primary has just become writable. */
  void yieldToClients() throws InterruptedException {
    subscription.awaitReroutedFollowers(REROUTING_HEAD_START);
    if (promoted) {
      promoted = false;
      Thread.sleep(LOGIN_HEAD_START);
    }
  }

  /** Returns how long the Service's update may lag behind the step that promotes a server. */
  Duration serviceDelay(Memory memory) {
    return subscription.hasFollowers() && !memory.source().equals(servingSource)
        ? SERVICE_DELAY_WITH_PROXIES
        : Duration.ZERO;
  }

  /** Whether clients wait for this topology's steps, so that nothing else should use the CPU. */
  boolean isUrgent() {
    return urgent;
  }

  /**
   * Such a proxy only copies the roles that this runtime is persisting, so its own status can wait.
   */
  boolean isRerouting() {
    return subscription.followsRecentChange() && quiet.isQuiet(namespace);
  }

  void runWhenCalm(Runnable work) {
    if (urgent) {
      AFTER_URGENT_STEPS.execute(work);
    } else {
      work.run();
    }
  }
}
