package io.upm.runtime.agent;

import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.upm.agent.protocol.v1.ActionServiceGrpc;
import io.upm.agent.protocol.v1.BeginRequest;
import io.upm.agent.protocol.v1.CancelRequest;
import io.upm.agent.protocol.v1.FollowRequest;
import io.upm.agent.protocol.v1.OperationReport;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Watches one operation on one connection, on its own thread. */
final class GrpcOperationWatch implements OperationWatch {
  /** Includes the time for the agent to ask its plugin about the action. */
  private static final long BEGIN_SECONDS = 20;

  private static final long CANCEL_SECONDS = 5;

  private final Channel channel;
  private final OperationRequest order;
  private final Runnable onChange;
  private final Thread watcher;
  private volatile State state = new State(Optional.empty(), StopReason.NONE, "");
  private volatile boolean closed;

  private GrpcOperationWatch(Channel channel, OperationRequest order, Runnable onChange) {
    this.channel = channel;
    this.order = order;
    this.onChange = onChange;
    this.watcher = Thread.ofVirtual().name("operation " + order.id()).unstarted(this::runWatch);
  }

  static GrpcOperationWatch open(Channel channel, OperationRequest order, Runnable onChange) {
    var link = new GrpcOperationWatch(channel, order, onChange);
    link.watcher.start();
    return link;
  }

  @Override
  public State state() {
    return state;
  }

  @Override
  public void cancel() {
    Thread.ofVirtual()
        .name("cancel " + order.id())
        .start(() -> {
          try {
            onReport(
                ActionServiceGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(CANCEL_SECONDS, TimeUnit.SECONDS)
                    .cancel(CancelRequest.newBuilder().setOperation(order.id()).build()));
          } catch (StatusRuntimeException e) {
            setState(new State(state.report(), state.end(), AgentErrors.of(e)));
          }
        });
  }

  @Override
  public void close() {
    closed = true;
    watcher.interrupt();
  }

  private void runWatch() {
    try {
      if (!order.begun()) {
        onReport(
            ActionServiceGrpc.newBlockingStub(channel)
                .withDeadlineAfter(BEGIN_SECONDS, TimeUnit.SECONDS)
                .begin(
                    BeginRequest.newBuilder()
                        .setOperation(order.id())
                        .setAction(order.action())
                        .setParameters(order.parameters())
                        .putAllSecrets(order.secrets())
                        .setStopEngine(order.stopsEngine())
                        .build()));
      }
      Iterator<OperationReport> reports =
          ActionServiceGrpc.newBlockingStub(channel)
              .follow(FollowRequest.newBuilder().setOperation(order.id()).build());
      while (reports.hasNext()) {
        onReport(reports.next());
      }
      if (state.report().filter(message -> message.phase() != Phase.RUNNING).isEmpty()) {
        setState(
            new State(
                state.report(),
                StopReason.BROKEN,
                "the agent closed the operation's report stream"));
      }
    } catch (StatusRuntimeException e) {
      setState(
          new State(state.report(), stopReason(e.getStatus().getCode()), messageOf(e.getStatus())));
    }
  }

  private static StopReason stopReason(Status.Code code) {
    return switch (code) {
      case FAILED_PRECONDITION -> StopReason.DEFERRED;
      case INVALID_ARGUMENT, UNIMPLEMENTED -> StopReason.REFUSED;
      case NOT_FOUND -> StopReason.UNKNOWN;
      default -> StopReason.BROKEN;
    };
  }

  /** The agent's own messages are passed on unchanged. */
  private static String messageOf(Status status) {
    return switch (stopReason(status.getCode())) {
      case DEFERRED, REFUSED ->
          status.getCode() == Status.Code.UNIMPLEMENTED
              ? "the agent is too old for actions: restart the Unit's Pod"
              : String.valueOf(status.getDescription());
      default -> AgentErrors.of(status.asRuntimeException());
    };
  }

  private void onReport(OperationReport message) {
    setState(new State(Optional.of(report(message)), StopReason.NONE, ""));
  }

  private void setState(State next) {
    state = next;
    if (!closed) {
      onChange.run();
    }
  }

  private static Report report(OperationReport message) {
    return new Report(
        switch (message.getPhase()) {
          case OPERATION_SUCCEEDED -> Phase.SUCCEEDED;
          case OPERATION_FAILED -> Phase.FAILED;
          case OPERATION_CANCELLED -> Phase.CANCELLED;
          case OPERATION_RUNNING, OPERATION_PHASE_UNSPECIFIED, UNRECOGNIZED -> Phase.RUNNING;
        },
        message.getPlugin().getVersion(),
        message.getMessage(),
        message.getDone(),
        message.getTotal(),
        message.getValuesMap(),
        message.getLogList(),
        message.getBeganMillis(),
        message.getEndedMillis(),
        message.getRetryable());
  }
}
