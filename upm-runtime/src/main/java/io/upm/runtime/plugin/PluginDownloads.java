package io.upm.runtime.plugin;

import io.upm.records.time.ExponentialBackoff;
import io.upm.runtime.plugin.source.ClusterArchives;
import io.upm.runtime.plugin.source.DesiredBuild;
import io.upm.runtime.plugin.source.PluginRejectedException;
import io.upm.runtime.plugin.source.PluginRejectedException.Reason;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs plugin downloads, each on its own virtual thread. Transient failures are retried with
 * exponential backoff. Rejections are final.
 */
final class PluginDownloads implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PluginDownloads.class);
  private static final ExponentialBackoff RETRIES =
      new ExponentialBackoff(Duration.ofSeconds(2), Duration.ofMinutes(5));
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);

  /** The state of a download. */
  sealed interface State {
    /**
     * The download is in progress.
     *
     * @param total the size in bytes; 0 while it is unknown
     * @param lastError why the last attempt failed; empty during the first
     */
    record Running(Instant since, long bytes, long total, Optional<String> lastError)
        implements State {}

    /** The build is downloaded and verified. */
    record Ready(VerifiedBuild verified) implements State {}

    /** The build was rejected. */
    record Refused(Reason reason, String sentence) implements State {}
  }

  private final PluginVerifier verifier;
  private final FetchMeters meters;
  private final ClusterArchives copies;
  private final InstantSource clock;
  private final Map<DesiredBuild, Job> jobs = new ConcurrentHashMap<>();
  private final CopyOnWriteArrayList<Consumer<String>> listeners = new CopyOnWriteArrayList<>();

  PluginDownloads(
      PluginVerifier verifier, ClusterArchives copies, FetchMeters meters, InstantSource clock) {
    this.copies = copies;
    this.verifier = verifier;
    this.meters = meters;
    this.clock = clock;
  }

  /** Calls the listener with a plugin's id when one of its downloads makes progress. */
  void onChange(Consumer<String> listener) {
    listeners.add(listener);
  }

  /** Returns the state of a build's download, and starts the download if necessary. */
  State stateOf(DesiredBuild desired) {
    return jobs.computeIfAbsent(desired, Job::new).startIfNew().state;
  }

  /** Waits until a build is downloaded or rejected, up to the limit. */
  void await(DesiredBuild desired, Duration limit) throws InterruptedException {
    Job job = jobs.get(desired);
    if (job != null && !job.done.await(limit.toMillis(), TimeUnit.MILLISECONDS)) {
      LOG.warn("plugin {} is not downloaded yet: {}", desired.name(), job.state);
    }
  }

  /** Cancels all downloads of a plugin except these. */
  void keepOnly(String id, Set<DesiredBuild> retained) {
    jobs.values().stream()
        .filter(job -> job.desired.id().equals(id) && !retained.contains(job.desired))
        .forEach(job -> {
          jobs.remove(job.desired, job);
          job.thread.interrupt();
          // A listener that still needs the build requests it again.
          job.notifyListeners();
        });
  }

  /** Returns the digests of the downloaded builds. */
  Set<String> digests() {
    var digests = new HashSet<String>();
    for (Job job : jobs.values()) {
      if (job.state instanceof State.Ready ready) {
        digests.add(ready.verified().archive().key().digest());
      }
    }
    return digests;
  }

  @Override
  public void close() {
    jobs.values().forEach(job -> job.thread.interrupt());
    jobs.clear();
  }

  private final class Job {
    private final DesiredBuild desired;
    private final Thread thread;
    private final CountDownLatch done = new CountDownLatch(1);
    private final Instant since = clock.instant();
    private volatile Instant lastNotified = since;
    private volatile State state = new State.Running(since, 0, 0, Optional.empty());

    Job(DesiredBuild desired) {
      this.desired = desired;
      this.thread = Thread.ofVirtual().name("plugin-" + desired.id()).unstarted(this::run);
    }

    /** The thread is not started in the constructor, because it must find the job in the map. */
    synchronized Job startIfNew() {
      if (thread.getState() == Thread.State.NEW) {
        thread.start();
      }
      return this;
    }

    private void run() {
      try {
        for (int failures = 1; !tryDownload(); failures++) {
          Thread.sleep(RETRIES.delayAfter(failures));
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } finally {
        done.countDown();
      }
    }

    /** Makes one attempt, and returns whether the result is final. */
    private boolean tryDownload() throws InterruptedException {
      try {
        desired.digest().ifPresent(copies::restore);
        setState(new State.Ready(meters.measure(() -> verifier.run(desired, this::onProgress))));
        LOG.info("plugin {} is downloaded and verified", desired.name());
        return true;
      } catch (PluginRejectedException e) {
        LOG.warn("plugin {} is refused: {}", desired.name(), e.sentence());
        setState(new State.Refused(e.reason(), e.sentence()));
        return true;
      } catch (IOException | RuntimeException e) {
        String reason = e.getMessage() == null ? e.toString() : e.getMessage();
        LOG.warn("cannot fetch plugin {} yet: {}", desired.name(), reason);
        setState(new State.Running(since, 0, 0, Optional.of(reason)));
        return false;
      } catch (LinkageError | StackOverflowError | AssertionError e) {
        setState(
            new State.Refused(Reason.LOAD_FAILED, "plugin %s: %s".formatted(desired.name(), e)));
        return true;
      }
    }

    private void onProgress(long bytes, long of) {
      state = new State.Running(since, bytes, of, Optional.empty());
      Instant now = clock.instant();
      if (!now.isBefore(lastNotified.plus(PROGRESS_INTERVAL))) {
        lastNotified = now;
        notifyListeners();
      }
    }

    private void setState(State next) {
      if (!Thread.currentThread().isInterrupted()) {
        state = next;
        notifyListeners();
      }
    }

    private void notifyListeners() {
      listeners.forEach(listener -> listener.accept(desired.id()));
    }
  }
}
