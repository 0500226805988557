package io.upm.runtime.agent;

import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.StatusException;
import io.upm.agent.protocol.v1.InstanceReport;
import io.upm.agent.protocol.v1.InstanceServiceGrpc;
import io.upm.agent.protocol.v1.WatchRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connection to one agent while it is attached. It has two virtual threads. The watcher reads
 * reports and reconnects whenever they stop. The sync thread pushes what the agent lacks, so that a
 * long push is never mistaken for missed heartbeats.
 */
final class AgentLink implements AutoCloseable {
  /**
   * The link's timeouts.
   *
   * @param heartbeat how often the agent is asked to report
   * @param heartbeatTimeout how long without a report before it counts as disconnected
   * @param callTimeout timeout of a short call
   * @param maxReconnectDelay longest delay between connection attempts
   * @param maxSyncDelay longest delay between sync attempts
   */
  record Timing(
      Duration heartbeat,
      Duration heartbeatTimeout,
      Duration callTimeout,
      Duration maxReconnectDelay,
      Duration maxSyncDelay) {
    /**
     * Heartbeats are the last resort, so they are rare and cheap for a large fleet. A vanished peer
     * is detected by TCP keepalive within 4 s, or by an unanswered push. A hung agent is detected
     * by the kubelet, whose probe fails within 5 s and makes the Pod and the Unit not Ready.
     */
    static final Timing DEFAULT =
        new Timing(
            Duration.ofSeconds(15),
            Duration.ofSeconds(32),
            Duration.ofSeconds(5),
            Duration.ofSeconds(2),
            Duration.ofSeconds(30));
  }

  /** What all links share. */
  record Dependencies(
      AgentChannels channels,
      PluginPushLimiter pushLimiter,
      HeartbeatMonitor heartbeats,
      InstantSource clock,
      Timing timing,
      Runnable onChange) {}

  /** The current connection, with the agent's last report. */
  private record Connection(
      ManagedChannel channel, ReportReader reports, String agentId, AgentView.Report report) {}

  /**
   * The last state that was pushed, so that a report from before the push does not trigger another.
   */
  private record LastSync(String agentId, DesiredAgent desired, long nanoTime) {}

  private static final Logger LOG = LoggerFactory.getLogger(AgentLink.class);
  private static final Duration INITIAL_DELAY = Duration.ofMillis(100);

  /** A new Pod has its address about a second before its agent listens. */
  private static final int QUICK_ATTEMPTS = 20;

  /** Wait until signalled. */
  private static final Duration FOREVER = Duration.ofNanos(Long.MAX_VALUE);

  /** Nothing else uses the connection meanwhile, so this many timeouts mean that it is broken. */
  private static final int MAX_TIMEOUTS = 2;

  private final UnitKey unit;
  private final AgentTarget target;
  private final Dependencies dependencies;
  private final Semaphore syncSignal = new Semaphore(0);
  private final ReentrantLock viewLock = new ReentrantLock();
  private final Thread watcher;
  private final Thread syncThread;
  private volatile DesiredAgent desired;
  private volatile AgentView view;
  private volatile @Nullable Connection connection;
  private volatile @Nullable LastSync lastSync;
  private volatile boolean closed;
  private String connectionProblem = "not connected yet";
  private String syncProblem = "";

  AgentLink(UnitKey unit, AgentTarget target, DesiredAgent desired, Dependencies dependencies) {
    this.unit = unit;
    this.target = target;
    this.desired = desired;
    this.dependencies = dependencies;
    this.view =
        new AgentView(false, dependencies.clock().instant(), connectionProblem, Optional.empty());
    this.watcher = Thread.ofVirtual().name("agent-watch-" + unit).unstarted(this::watchLoop);
    this.syncThread = Thread.ofVirtual().name("agent-courier-" + unit).unstarted(this::syncLoop);
  }

  void start() {
    watcher.start();
    syncThread.start();
  }

  AgentTarget target() {
    return target;
  }

  AgentView view() {
    return view;
  }

  /** Returns the current channel, which may break at any time. */
  Optional<Channel> channel() {
    return Optional.ofNullable(connection).map(Connection::channel);
  }

  void setDesired(DesiredAgent value) {
    if (!value.equals(desired)) {
      desired = value;
      syncSignal.release();
    }
  }

  @Override
  public void close() {
    closed = true;
    watcher.interrupt();
    syncThread.interrupt();
  }

  private void watchLoop() {
    var backoff = new Backoff(INITIAL_DELAY, dependencies.timing().maxReconnectDelay());
    for (long attempt = 1; !closed; attempt++) {
      ManagedChannel channel = null;
      try {
        channel = dependencies.channels().open(unit, target);
        readReports(channel, backoff);
      } catch (StatusException e) {
        markDisconnected("the agent at %s: %s".formatted(target.address(), AgentErrors.of(e)));
      } catch (TimeoutException e) {
        markDisconnected("the agent at %s %s".formatted(target.address(), e.getMessage()));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      } catch (RuntimeException e) {
        LOG.warn("connection to the agent of {} failed", unit, e);
        markDisconnected("the agent at %s: %s".formatted(target.address(), AgentErrors.of(e)));
      } finally {
        connection = null;
        if (channel != null) {
          channel.shutdownNow();
        }
      }
      boolean isStarting = attempt <= QUICK_ATTEMPTS && view.report().isEmpty();
      if (!sleep(isStarting ? INITIAL_DELAY : backoff.next())) {
        return;
      }
    }
  }

  private void readReports(ManagedChannel channel, Backoff backoff)
      throws StatusException, TimeoutException, InterruptedException {
    var reports = new ReportReader();
    InstanceServiceGrpc.newStub(channel)
        .withExecutor(Runnable::run)
        .watch(
            WatchRequest.newBuilder()
                .setHeartbeatMillis((int) dependencies.timing().heartbeat().toMillis())
                .setBriefHeartbeats(true)
                .build(),
            reports);
    dependencies.heartbeats().watch(reports);
    try {
      while (!closed) {
        onReport(channel, reports, reports.next());
        backoff.reset();
      }
    } finally {
      dependencies.heartbeats().forget(reports);
    }
  }

  private void onReport(ManagedChannel channel, ReportReader reports, InstanceReport message) {
    var report = AgentReportMapper.of(message);
    var agent = new Connection(channel, reports, message.getAgentId(), report);
    connection = agent;
    boolean syncNeeded = needsSync(agent);
    markConnected(report, syncNeeded);
    if (syncNeeded) {
      syncSignal.release();
    }
  }

  private boolean needsSync(Connection agent) {
    DesiredAgent desiredState = desired;
    return isOutOfDate(desiredState, agent.report())
        && !untilSyncVisible(agent, desiredState).isPositive();
  }

  /** Returns how much longer the last push may take to show in a report. */
  private Duration untilSyncVisible(Connection agent, DesiredAgent desiredState) {
    LastSync last = lastSync;
    return last != null
            && last.agentId().equals(agent.agentId())
            && last.desired().equals(desiredState)
        ? dependencies.timing().heartbeatTimeout().minusNanos(System.nanoTime() - last.nanoTime())
        : Duration.ZERO;
  }

  private static boolean isOutOfDate(DesiredAgent desiredState, AgentView.Report report) {
    return desiredState.pluginToActivate(report).isPresent()
        || desiredState.pluginToDrop(report).isPresent()
        || report.revision() < desiredState.revision()
        || AgentSync.needsRestart(desiredState, report);
  }

  /** Wakes up for each report of an out-of-date agent, and when a backoff expires. */
  private void syncLoop() {
    var backoff = new Backoff(INITIAL_DELAY, dependencies.timing().maxSyncDelay());
    DesiredAgent refused = null;
    long notBefore = 0;
    int timeouts = 0;
    Duration nextWait = FOREVER;
    try {
      while (!closed) {
        var unused = syncSignal.tryAcquire(nextWait.toNanos(), TimeUnit.NANOSECONDS);
        syncSignal.drainPermits();
        nextWait = FOREVER;
        Connection agent = connection;
        DesiredAgent desiredState = desired;
        if (agent == null || !isOutOfDate(desiredState, agent.report())) {
          continue;
        }
        Duration pause =
            desiredState.equals(refused)
                ? Duration.ofNanos(notBefore - System.nanoTime())
                : untilSyncVisible(agent, desiredState);
        if (pause.isPositive()) {
          nextWait = pause;
          continue;
        }
        try {
          new AgentSync(
                  agent.channel(), dependencies.pushLimiter(), dependencies.timing().callTimeout())
              .sync(desiredState, agent.report());
          lastSync = new LastSync(agent.agentId(), desiredState, System.nanoTime());
          refused = null;
          nextWait = dependencies.timing().heartbeatTimeout();
          timeouts = 0;
          backoff.reset();
          setSyncProblem("");
        } catch (AgentSync.SyncException e) {
          setSyncProblem(String.valueOf(e.getMessage()));
          refused = desiredState;
          nextWait = backoff.next();
          notBefore = System.nanoTime() + nextWait.toNanos();
          timeouts = e.timedOut() ? timeouts + 1 : 0;
          if (timeouts == MAX_TIMEOUTS) {
            timeouts = 0;
            agent.reports().abort("did not answer when an update was pushed");
          }
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void markConnected(AgentView.Report report, boolean syncNeeded) {
    update(() -> {
      connectionProblem = "";
      if (!syncNeeded) {
        syncProblem = "";
      }
      return new AgentView(
          true, view.connected() ? view.since() : now(), syncProblem, Optional.of(report));
    });
  }

  private void markDisconnected(String problem) {
    update(() -> {
      connectionProblem = problem;
      return new AgentView(false, view.connected() ? now() : view.since(), problem, view.report());
    });
  }

  private void setSyncProblem(String problem) {
    update(() -> {
      syncProblem = problem;
      String shown = view.connected() ? problem : connectionProblem;
      return new AgentView(view.connected(), view.since(), shown, view.report());
    });
  }

  private void update(Supplier<AgentView> next) {
    boolean changed;
    viewLock.lock();
    try {
      AgentView before = view;
      AgentView after = next.get();
      view = after;
      changed = AgentReportMapper.differ(before, after);
    } finally {
      viewLock.unlock();
    }
    if (changed && !closed) {
      dependencies.onChange().run();
    }
  }

  private Instant now() {
    return dependencies.clock().instant();
  }

  private static boolean sleep(Duration duration) {
    try {
      Thread.sleep(duration);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
