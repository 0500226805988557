package io.upm.agent.rpc;

import io.grpc.stub.ServerCallStreamObserver;
import io.upm.agent.protocol.v1.InstanceReport;
import io.upm.agent.report.Board.Posted;
import io.upm.agent.report.Status;
import io.upm.agent.report.StatusBoard;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Streams reports to one client: immediately, after each change, and as heartbeats. */
final class ReportStream {
  static final Duration HEARTBEAT = Duration.ofSeconds(1);
  static final Duration FASTEST = Duration.ofMillis(50);

  /** A new agent probes the engine before its first report, but waits no longer than this. */
  private static final Duration SETTLE = Duration.ofSeconds(3);

  private final ServerCallStreamObserver<InstanceReport> stream;
  private final StatusBoard board;
  private final AgentReports reports;
  private final Heartbeats heartbeats;
  private final Semaphore room = new Semaphore(0);

  /**
   * How a client wants to receive heartbeats.
   *
   * @param every their interval
   * @param brief whether they omit the unchanged report
   */
  record Heartbeats(Duration every, boolean brief) {}

  ReportStream(
      ServerCallStreamObserver<InstanceReport> stream,
      StatusBoard board,
      AgentReports reports,
      Heartbeats heartbeats) {
    this.stream = stream;
    this.board = board;
    this.reports = reports;
    this.heartbeats = heartbeats;
  }

  /** Returns immediately, because gRPC calls the stream's handlers on the caller's thread. */
  void start() {
    Thread feeder = Thread.ofVirtual().name("reports").unstarted(this::feed);
    stream.setOnCancelHandler(feeder::interrupt);
    stream.setOnReadyHandler(room::release);
    feeder.start();
  }

  private void feed() {
    try {
      board.awaitSettled(SETTLE);
      long told = 0;
      while (!stream.isCancelled()) {
        if (stream.isReady()) {
          Posted<Status> latest = board.latest();
          boolean news = latest.version() != told || !heartbeats.brief();
          stream.onNext(news ? reports.report(latest.value()) : reports.unchanged());
          told = latest.version();
          board.awaitAfter(told, heartbeats.every());
        } else {
          // Nothing is queued for a slow client. It gets the latest report when it reads again.
          room.drainPermits();
          room.tryAcquire(heartbeats.every().toMillis(), TimeUnit.MILLISECONDS);
        }
      }
    } catch (InterruptedException e) {
      // The client has disconnected.
      Thread.currentThread().interrupt();
    }
  }
}
