package io.upm.agent.rpc;

import io.grpc.stub.ServerCallStreamObserver;
import io.upm.agent.protocol.v1.InstanceReport;
import io.upm.agent.report.Status;
import io.upm.agent.report.StatusHolder;
import io.upm.agent.report.WatchedValue.Versioned;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Streams reports to one client: immediately, after each change, and as heartbeats. */
final class ReportStream {
  static final Duration HEARTBEAT = Duration.ofSeconds(1);
  static final Duration MIN_HEARTBEAT = Duration.ofMillis(50);

  /** A new agent probes the engine before its first report, but waits no longer than this. */
  private static final Duration INITIAL_STATUS_TIMEOUT = Duration.ofSeconds(3);

  private final ServerCallStreamObserver<InstanceReport> stream;
  private final StatusHolder board;
  private final AgentReports reports;
  private final Heartbeats heartbeats;
  private final Semaphore readySignal = new Semaphore(0);

  /**
   * How a client wants to receive heartbeats.
   *
   * @param every their interval
   * @param brief whether they omit the unchanged report
   */
  record Heartbeats(Duration every, boolean brief) {}

  ReportStream(
      ServerCallStreamObserver<InstanceReport> stream,
      StatusHolder board,
      AgentReports reports,
      Heartbeats heartbeats) {
    this.stream = stream;
    this.board = board;
    this.reports = reports;
    this.heartbeats = heartbeats;
  }

  /** Returns immediately, because gRPC calls the stream's handlers on the caller's thread. */
  void start() {
    Thread sender = Thread.ofVirtual().name("reports").unstarted(this::streamReports);
    stream.setOnCancelHandler(sender::interrupt);
    stream.setOnReadyHandler(readySignal::release);
    sender.start();
  }

  private void streamReports() {
    try {
      board.awaitInitialized(INITIAL_STATUS_TIMEOUT);
      long sentVersion = 0;
      while (!stream.isCancelled()) {
        if (stream.isReady()) {
          Versioned<Status> latest = board.latest();
          boolean sendFullReport = latest.version() != sentVersion || !heartbeats.brief();
          stream.onNext(sendFullReport ? reports.report(latest.value()) : reports.unchanged());
          sentVersion = latest.version();
          board.awaitAfter(sentVersion, heartbeats.every());
        } else {
          // Nothing is queued for a slow client. It gets the latest report when it reads again.
          readySignal.drainPermits();
          readySignal.tryAcquire(heartbeats.every().toMillis(), TimeUnit.MILLISECONDS);
        }
      }
    } catch (InterruptedException e) {
      // The client has disconnected.
      Thread.currentThread().interrupt();
    }
  }
}
