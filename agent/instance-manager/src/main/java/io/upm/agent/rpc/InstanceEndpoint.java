package io.upm.agent.rpc;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.upm.agent.document.DocumentStore;
import io.upm.agent.document.ParsedDocument;
import io.upm.agent.document.StaleRevisionException;
import io.upm.agent.protocol.v1.ConfigureRequest;
import io.upm.agent.protocol.v1.ConfigureResponse;
import io.upm.agent.protocol.v1.ControlMessage;
import io.upm.agent.protocol.v1.KillRequest;
import io.upm.agent.protocol.v1.KillResponse;
import io.upm.agent.protocol.v1.RestartRequest;
import io.upm.agent.protocol.v1.RestartResponse;
import io.upm.agent.report.StatusHolder;
import io.upm.agent.supervise.Supervisor;
import io.upm.host.plugin.PluginDrainedException;
import io.upm.spi.PluginException;
import java.io.IOException;

/** The gRPC service that configures, restarts, kills and controls the engine. */
final class InstanceEndpoint extends WatchEndpoint {
  private final DocumentStore documents;
  private final Supervisor supervisor;

  InstanceEndpoint(
      DocumentStore documents, Supervisor supervisor, StatusHolder board, AgentReports reports) {
    super(board, reports);
    this.documents = documents;
    this.supervisor = supervisor;
  }

  @Override
  public void configure(ConfigureRequest request, StreamObserver<ConfigureResponse> observer) {
    try {
      long currentRevision = documents.accept(ParsedDocument.read(request.getDocument()));
      observer.onNext(ConfigureResponse.newBuilder().setRevision(currentRevision).build());
      observer.onCompleted();
    } catch (IOException | RuntimeException e) {
      observer.onError(GrpcErrors.of(e));
    }
  }

  @Override
  public void restart(RestartRequest request, StreamObserver<RestartResponse> observer) {
    long currentRevision = documents.revision();
    if (request.getRevision() < currentRevision) {
      observer.onError(
          GrpcErrors.of(new StaleRevisionException(request.getRevision(), currentRevision)));
      return;
    }
    var unused =
        supervisor
            .restart()
            .whenComplete((done, failure) -> {
              if (failure != null) {
                observer.onError(GrpcErrors.of(failure));
              } else {
                observer.onNext(RestartResponse.getDefaultInstance());
                observer.onCompleted();
              }
            });
  }

  @Override
  public void kill(KillRequest request, StreamObserver<KillResponse> observer) {
    try {
      boolean exited =
          supervisor.kill(
              run ->
                  run.pid() == request.getEnginePid()
                      && run.start().atMillis() == request.getEngineStartedMillis(),
              request.getReason());
      if (!exited) {
        throw Status.DEADLINE_EXCEEDED
            .withDescription(
                "the engine was killed but has not exited: it is blocked in the kernel")
            .asRuntimeException();
      }
      observer.onNext(KillResponse.getDefaultInstance());
      observer.onCompleted();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      observer.onError(GrpcErrors.of(e));
    } catch (IOException | RuntimeException e) {
      observer.onError(GrpcErrors.of(e));
    }
  }

  @Override
  public void control(ControlMessage request, StreamObserver<ControlMessage> observer) {
    try {
      observer.onNext(
          ControlMessage.newBuilder()
              .putAllValues(supervisor.control(request.getValuesMap()))
              .build());
      observer.onCompleted();
    } catch (PluginException | PluginDrainedException e) {
      observer.onError(
          Status.FAILED_PRECONDITION.withDescription(e.getMessage()).asRuntimeException());
    } catch (RuntimeException e) {
      observer.onError(GrpcErrors.of(e));
    }
  }
}
