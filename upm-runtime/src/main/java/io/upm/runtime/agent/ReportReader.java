package io.upm.runtime.agent;

import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.upm.agent.protocol.v1.InstanceReport;
import io.upm.agent.protocol.v1.WatchRequest;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Receives one agent's report stream for a blocking reader. A heartbeat only updates a timestamp
 * and wakes no thread, because a fleet sends hundreds per second. The next report is requested only
 * after the last one was consumed, so none queue up.
 */
final class ReportReader implements ClientResponseObserver<WatchRequest, InstanceReport> {
  /** A report, the end of the stream, or a timeout. */
  private sealed interface StreamEvent {
    record Received(InstanceReport report) implements StreamEvent {}

    record Ended(Status status) implements StreamEvent {}

    record TimedOut(String problem) implements StreamEvent {}
  }

  private final BlockingQueue<StreamEvent> events = new LinkedBlockingQueue<>();
  private volatile long lastMessageNanos = System.nanoTime();
  private volatile @Nullable ClientCallStreamObserver<WatchRequest> call;

  @Override
  public void beforeStart(ClientCallStreamObserver<WatchRequest> started) {
    started.disableAutoRequestWithInitial(1);
    call = started;
  }

  /** Called on the connection's thread. */
  @Override
  public void onNext(InstanceReport message) {
    lastMessageNanos = System.nanoTime();
    if (message.getUnchanged()) {
      request();
    } else {
      events.add(new StreamEvent.Received(message));
    }
  }

  @Override
  public void onError(Throwable failure) {
    events.add(new StreamEvent.Ended(Status.fromThrowable(failure)));
  }

  @Override
  public void onCompleted() {
    events.add(
        new StreamEvent.Ended(Status.UNAVAILABLE.withDescription("the agent ended the stream")));
  }

  /**
   * Waits for the next report, ignoring heartbeats.
   *
   * @throws StatusException if the stream has ended
   * @throws TimeoutException if the agent timed out; the message says what it failed to do
   */
  InstanceReport next() throws StatusException, TimeoutException, InterruptedException {
    return switch (events.take()) {
      case StreamEvent.Received message -> {
        request();
        yield message.report();
      }
      case StreamEvent.Ended ended -> throw ended.status().asException();
      case StreamEvent.TimedOut silent -> throw new TimeoutException(silent.problem());
    };
  }

  /** Aborts the reader if no message has arrived within the limit. */
  void abortIfTimedOut(long nanoTime, Duration limit) {
    if (nanoTime - lastMessageNanos >= limit.toNanos()) {
      abort("has sent no heartbeat for %d s".formatted(limit.toSeconds()));
    }
  }

  /**
   * Makes {@link #next} throw a timeout.
   *
   * @param problem what the agent failed to do
   */
  void abort(String problem) {
    events.add(new StreamEvent.TimedOut(problem));
  }

  private void request() {
    ClientCallStreamObserver<WatchRequest> started = call;
    if (started != null) {
      started.request(1);
    }
  }
}
