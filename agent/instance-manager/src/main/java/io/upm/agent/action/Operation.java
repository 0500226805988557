package io.upm.agent.action;

import io.upm.agent.protocol.v1.OperationPhase;
import io.upm.agent.protocol.v1.OperationReport;
import io.upm.agent.report.WatchedValue;
import io.upm.agent.report.WatchedValue.Versioned;
import io.upm.records.log.QuotedErrors;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The observable state of one run of an action. Thread-safe. */
public final class Operation {
  private static final int MAX_LOG_LINES = 20;
  private static final int MAX_LINE_LENGTH = 500;

  private final WatchedValue<OperationReport> report;
  private final ReentrantLock lock = new ReentrantLock();
  private boolean cancelled;
  private @Nullable Thread worker;

  Operation(OperationReport report) {
    this.report = new WatchedValue<>(report, (before, next) -> before != next);
  }

  public static boolean hasEnded(OperationReport report) {
    return report.getPhase() != OperationPhase.OPERATION_RUNNING;
  }

  public OperationReport report() {
    return report.latest().value();
  }

  public Versioned<OperationReport> latest() {
    return report.latest();
  }

  /** Waits for a version newer than the given one, up to the limit. */
  public void awaitAfter(long seen, Duration limit) throws InterruptedException {
    report.awaitAfter(seen, limit);
  }

  /** Waits until the operation has ended, up to the limit. */
  public void awaitEnd(Duration limit) throws InterruptedException {
    report.await(posted -> hasEnded(posted.value()), limit);
  }

  boolean cancelled() {
    lock.lock();
    try {
      return cancelled;
    } finally {
      lock.unlock();
    }
  }

  /** Sets the thread that {@link #cancel} interrupts; null if the operation cannot be cancelled. */
  void setWorker(@Nullable Thread thread) {
    lock.lock();
    try {
      worker = thread;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Interrupts the operation's worker.
   *
   * @throws IllegalStateException if the action cannot be cancelled
   */
  public void cancel() {
    lock.lock();
    try {
      if (hasEnded(report()) || cancelled) {
        return;
      }
      Thread thread = worker;
      if (thread == null) {
        throw new IllegalStateException(
            "action %s cannot be cancelled once it has started".formatted(report().getAction()));
      }
      cancelled = true;
      thread.interrupt();
    } finally {
      lock.unlock();
    }
  }

  void log(String text) {
    String line = QuotedErrors.mask(text);
    String kept = line.length() > MAX_LINE_LENGTH ? line.substring(0, MAX_LINE_LENGTH) + "…" : line;
    change(builder -> {
      List<String> lines = new ArrayList<>(builder.getLogList());
      lines.add(kept);
      return builder
          .clearLog()
          .addAllLog(lines.subList(Math.max(0, lines.size() - MAX_LOG_LINES), lines.size()));
    });
  }

  /** Updates the report, unless the operation has ended. */
  void change(UnaryOperator<OperationReport.Builder> change) {
    report.update(now -> hasEnded(now) ? now : change.apply(now.toBuilder()).build());
  }
}
