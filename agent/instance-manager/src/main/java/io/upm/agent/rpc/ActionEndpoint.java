package io.upm.agent.rpc;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.upm.agent.action.Operation;
import io.upm.agent.action.Operations;
import io.upm.agent.protocol.v1.ActionServiceGrpc.ActionServiceImplBase;
import io.upm.agent.protocol.v1.BeginRequest;
import io.upm.agent.protocol.v1.CancelRequest;
import io.upm.agent.protocol.v1.FollowRequest;
import io.upm.agent.protocol.v1.OperationReport;
import io.upm.agent.report.WatchedValue.Versioned;
import io.upm.spi.Password;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;

/** The gRPC service that starts, follows and cancels operations. */
final class ActionEndpoint extends ActionServiceImplBase {
  /** Minimum interval between progress reports. The result is sent immediately. */
  private static final Duration PROGRESS_INTERVAL = Duration.ofMillis(500);

  private static final Duration MAX_REPORT_INTERVAL = Duration.ofMinutes(1);

  private final Operations operations;

  ActionEndpoint(Operations operations) {
    this.operations = operations;
  }

  @Override
  public void begin(BeginRequest request, StreamObserver<OperationReport> observer) {
    try {
      Operation operation =
          operations.begin(
              new Operations.Request(
                  request.getOperation(),
                  request.getAction(),
                  request.getParameters(),
                  secrets(request.getSecretsMap()),
                  request.getStopEngine()));
      observer.onNext(operation.report());
      observer.onCompleted();
    } catch (IOException | RuntimeException e) {
      observer.onError(GrpcErrors.of(e));
    }
  }

  private static Map<String, Password> secrets(Map<String, ByteString> values) {
    return values.entrySet().stream()
        .collect(
            Collectors.toMap(
                Map.Entry::getKey, value -> Password.of(value.getValue().toStringUtf8())));
  }

  @Override
  public void follow(FollowRequest request, StreamObserver<OperationReport> observer) {
    var stream = (ServerCallStreamObserver<OperationReport>) observer;
    try {
      Operation operation = find(request.getOperation());
      Thread sender =
          Thread.ofVirtual()
              .name("follow " + request.getOperation())
              .unstarted(() -> {
                streamReports(operation, stream);
              });
      stream.setOnCancelHandler(sender::interrupt);
      sender.start();
    } catch (RuntimeException e) {
      observer.onError(GrpcErrors.of(e));
    }
  }

  private static void streamReports(
      Operation operation, ServerCallStreamObserver<OperationReport> stream) {
    try {
      Versioned<OperationReport> sent = operation.latest();
      stream.onNext(sent.value());
      while (!Operation.hasEnded(sent.value()) && !stream.isCancelled()) {
        operation.awaitEnd(PROGRESS_INTERVAL);
        operation.awaitAfter(sent.version(), MAX_REPORT_INTERVAL);
        sent = operation.latest();
        stream.onNext(sent.value());
      }
      stream.onCompleted();
    } catch (InterruptedException e) {
      // The client has disconnected.
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void cancel(CancelRequest request, StreamObserver<OperationReport> observer) {
    try {
      Operation operation = find(request.getOperation());
      operation.cancel();
      observer.onNext(operation.report());
      observer.onCompleted();
    } catch (RuntimeException e) {
      observer.onError(GrpcErrors.of(e));
    }
  }

  private Operation find(String id) {
    return operations
        .find(id)
        .orElseThrow(() ->
            Status.NOT_FOUND.withDescription("there is no operation " + id).asRuntimeException());
  }
}
