package io.upm.runtime.testing;

import io.upm.runtime.agent.OperationRequest;
import io.upm.runtime.agent.OperationWatch;
import io.upm.runtime.agent.OperationWatch.Phase;
import io.upm.runtime.agent.OperationWatch.Report;
import io.upm.runtime.agent.OperationWatch.State;
import io.upm.runtime.agent.OperationWatch.StopReason;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** An operation that runs until a test ends it, whoever follows it. */
public final class SimulatedOperation {
  private final OperationRequest order;
  private final long began = Instant.now().toEpochMilli();
  private final List<Runnable> followers = new CopyOnWriteArrayList<>();
  private volatile Report report = report(Phase.RUNNING, "polishes", 10, false);
  private volatile boolean cancelled;

  SimulatedOperation(OperationRequest order) {
    this.order = order;
  }

  public OperationRequest order() {
    return order;
  }

  public boolean cancelled() {
    return cancelled;
  }

  public void succeed(String message) {
    succeed(message, Map.of("shine", "much"));
  }

  public void succeed(String message, Map<String, String> values) {
    tell(report(Phase.SUCCEEDED, message, 100, false, values));
  }

  public void fail(String message, boolean retryable) {
    tell(report(Phase.FAILED, message, 50, retryable));
  }

  static OperationWatch unknown(Runnable onChange) {
    onChange.run();
    return new OperationWatch() {
      @Override
      public State state() {
        return new State(Optional.empty(), StopReason.UNKNOWN, "it is not known");
      }

      @Override
      public void cancel() {}

      @Override
      public void close() {}
    };
  }

  OperationWatch follow(Runnable onChange) {
    followers.add(onChange);
    onChange.run();
    return new OperationWatch() {
      @Override
      public State state() {
        return new State(Optional.of(report), StopReason.NONE, "");
      }

      @Override
      public void cancel() {
        cancelled = true;
        tell(report(Phase.CANCELLED, "cancelled", 50, false));
      }

      @Override
      public void close() {
        followers.remove(onChange);
      }
    };
  }

  private void tell(Report next) {
    report = next;
    followers.forEach(Runnable::run);
  }

  private Report report(Phase phase, String message, long done, boolean retryable) {
    return report(phase, message, done, retryable, Map.of());
  }

  private Report report(
      Phase phase, String message, long done, boolean retryable, Map<String, String> values) {
    return new Report(
        phase,
        "1.0.0",
        message,
        done,
        100,
        values,
        List.of("looked"),
        began,
        phase == Phase.RUNNING ? 0 : Instant.now().toEpochMilli(),
        retryable);
  }
}
