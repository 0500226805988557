package io.upm.runtime.lease;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Elects the leader among the runtime's replicas: acquires the Lease when it is free, and renews
 * it.
 *
 * <p>The elector of fabric8 isn't used, for two reasons. It compares the clocks of two nodes, for
 * which a short lease leaves no margin. It also uses its own lease duration instead of the
 * holder's, so two processes could lead during an upgrade or a change of that setting.
 */
public final class LeaseElection implements AutoCloseable {
  /** The name of the Lease. */
  public static final String LEASE = "upm-runtime";

  private static final Logger LOG = LoggerFactory.getLogger(LeaseElection.class);
  private static final int CONFLICT = 409;

  /**
   * How often in one lease duration the leader renews, a standby reads, and the expiry is checked.
   */
  static final int RENEWALS_PER_LEASE = 5;

  private static final int READS_PER_LEASE = 10;
  private static final int EXPIRY_CHECKS_PER_LEASE = 20;

  private final LeaseStore store;
  private final LeaseWriter writer;
  private final String namespace;
  private final String instance;
  private final LeaderTerm term;
  private final LeaseExpiry expiry;
  private final ScheduledExecutorService expiryChecks =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("lease-term").daemon().factory());

  private final ExecutorService requests =
      Executors.newCachedThreadPool(Thread.ofPlatform().name("lease-request").daemon().factory());

  /** Listeners run on their own thread, so they can't delay a renewal. */
  private final ExecutorService notifications =
      Executors.newSingleThreadExecutor(Thread.ofVirtual().name("lease-news").factory());

  private volatile @Nullable Thread thread;
  private volatile boolean closed;
  private @Nullable Lease held;
  private boolean won;
  private int transitions;
  private String leader = "";
  private String lastError = "";

  /**
   * Creates an election that this process joins with {@link #start}.
   *
   * @param instance the name of this process among its replicas
   */
  public LeaseElection(
      KubernetesClient client, String namespace, String instance, LeaderTerm term) {
    this(
        new ApiLeaseStore(client, namespace, LeaseWriter.maxLeaseDuration(term.lease())),
        namespace,
        instance,
        term);
  }

  LeaseElection(LeaseStore store, String namespace, String instance, LeaderTerm term) {
    this.store = store;
    this.writer = new LeaseWriter(store, term, requests);
    this.namespace = namespace;
    this.instance = instance;
    this.term = term;
    this.expiry = new LeaseExpiry(instance, term.lease());
  }

  /**
   * Joins the election in the background.
   *
   * @param onLeader called with each new leader's name, or an empty string for none. It gets this
   *     process's own name at most once
   */
  public void start(Consumer<String> onLeader) {
    long period = term.lease().dividedBy(EXPIRY_CHECKS_PER_LEASE).toNanos();
    var unused =
        expiryChecks.scheduleWithFixedDelay(
            term::checkExpiry, period, period, TimeUnit.NANOSECONDS);
    thread = Thread.ofPlatform().name("lease").daemon().start(() -> run(onLeader));
  }

  /**
   * Call this after all work has stopped. The lease expires, or is released by whoever sees this
   * process exit.
   */
  @Override
  public void close() {
    closed = true;
    term.resign();
    expiryChecks.shutdownNow();
    notifications.shutdownNow();
    requests.shutdownNow();
    Thread running = thread;
    if (running != null) {
      running.interrupt();
    }
  }

  private void run(Consumer<String> onLeader) {
    try {
      while (!closed && (!won || term.isLeader())) {
        String before = leader;
        long next = runRound();
        String after = leader;
        if (!after.equals(before) && !closed) {
          notifications.execute(() -> onLeader.accept(after));
        }
        TimeUnit.NANOSECONDS.sleep(next - term.now());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Reads, acquires or renews the lease, and returns when the next round is due. */
  private long runRound() throws InterruptedException {
    long start = term.now();
    long read = term.lease().dividedBy(READS_PER_LEASE).toNanos();
    try {
      Lease lease = held == null ? read() : held;
      held = null;
      long left = won ? 0 : timeUntilExpiry(lease);
      if (left > 0) {
        lastError = "";
        return term.now() + Math.min(left, read);
      }
      acquireOrRenew(lease);
      return start + term.lease().dividedBy(RENEWALS_PER_LEASE).toNanos();
    } catch (RuntimeException e) {
      onRequestFailed(e);
      return start + read;
    }
  }

  private long timeUntilExpiry(@Nullable Lease lease) {
    String holder = LeaseExpiry.holder(lease);
    leader = holder.equals(instance) ? "" : holder;
    return expiry.remaining(lease, term.now()).toNanos();
  }

  /** The write is conditional on the resource version, so only one of two candidates succeeds. */
  private void acquireOrRenew(@Nullable Lease lease) throws InterruptedException {
    if (won && lease != null && isLost(lease)) {
      term.end("the lease is lost: another process has taken it");
      return;
    }
    LeaseWriter.Written written = writer.write(duration -> heldByThisProcess(lease, duration));
    held = written.lease();
    transitions = written.lease().getSpec().getLeaseTransitions();
    if (!won && term.now() - written.sent() > LeaderTerm.actingTime(written.duration()).toNanos()) {
      // The answer came too late to act on. Stay a standby until a renewal is answered in time.
      return;
    }
    term.onRenewed(written.sent(), written.duration());
    won = true;
    leader = instance;
    lastError = "";
  }

  /** The lease is also lost if another process took it and has released it since. */
  private boolean isLost(Lease lease) {
    String holder = LeaseExpiry.holder(lease);
    return holder.isEmpty()
        ? lease.getSpec() == null
            || !Objects.equals(lease.getSpec().getLeaseTransitions(), transitions)
        : !holder.equals(instance);
  }

  static boolean isConflict(RuntimeException failure) {
    return failure instanceof KubernetesClientException e && e.getCode() == CONFLICT;
  }

  /**
   * Uses its own timeout, because the client's timer may be blocked by the retry of a write that
   * waits for this answer.
   */
  private @Nullable Lease read() throws InterruptedException {
    Callable<@Nullable Lease> request = store::read;
    Future<@Nullable Lease> answer = requests.submit(request);
    try {
      Duration timeout = term.lease().multipliedBy(3).dividedBy(RENEWALS_PER_LEASE);
      return answer.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      throw KubernetesClientException.launderThrowable(e.getCause());
    } catch (TimeoutException e) {
      throw new KubernetesClientException("the API server did not answer in time", e);
    } finally {
      answer.cancel(true);
    }
  }

  private Lease heldByThisProcess(@Nullable Lease lease, Duration duration) {
    ZonedDateTime now = ZonedDateTime.now(ZoneOffset.UTC);
    var next = lease == null ? new LeaseBuilder() : new LeaseBuilder(lease);
    LeaseSpec spec = Objects.requireNonNullElseGet(next.buildSpec(), LeaseSpec::new);
    if (!won || !instance.equals(spec.getHolderIdentity())) {
      spec.setHolderIdentity(instance);
      spec.setAcquireTime(now);
      spec.setLeaseTransitions(Objects.requireNonNullElse(spec.getLeaseTransitions(), -1) + 1);
    }
    spec.setLeaseDurationSeconds(Math.toIntExact(duration.toSeconds()));
    spec.setRenewTime(now);
    return next.withSpec(spec).editOrNewMetadata().withName(LEASE).endMetadata().build();
  }

  /** Logs a repeated error only once. */
  private void onRequestFailed(RuntimeException failure) {
    if (closed || isConflict(failure)) {
      return;
    }
    expiry.onRequestFailed(term.now());
    String message = String.valueOf(failure.getMessage());
    if (!message.equals(lastError)) {
      lastError = message;
      LOG.warn("lease {}/{}: {}", namespace, LEASE, message);
    }
  }
}
