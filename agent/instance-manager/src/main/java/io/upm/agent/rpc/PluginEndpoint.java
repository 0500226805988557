package io.upm.agent.rpc;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.upm.agent.plugin.PluginSlot;
import io.upm.agent.plugin.PluginStore;
import io.upm.agent.protocol.v1.ActivateRequest;
import io.upm.agent.protocol.v1.ActivateResponse;
import io.upm.agent.protocol.v1.DropRequest;
import io.upm.agent.protocol.v1.DropResponse;
import io.upm.agent.protocol.v1.InventoryRequest;
import io.upm.agent.protocol.v1.InventoryResponse;
import io.upm.agent.protocol.v1.PluginServiceGrpc.PluginServiceImplBase;
import io.upm.agent.protocol.v1.PushRequest;
import io.upm.agent.protocol.v1.PushResponse;
import io.upm.agent.supervise.PluginProbation;
import java.io.IOException;

/** The gRPC service that uploads, activates and deletes plugins. */
final class PluginEndpoint extends PluginServiceImplBase {
  private final PluginStore store;
  private final PluginSlot slot;
  private final PluginProbation probation;

  PluginEndpoint(PluginStore store, PluginSlot slot, PluginProbation probation) {
    this.probation = probation;
    this.store = store;
    this.slot = slot;
  }

  @Override
  public void inventory(InventoryRequest request, StreamObserver<InventoryResponse> observer) {
    respond(
        observer,
        () -> {
          var inventory = InventoryResponse.newBuilder();
          store.list().forEach(key -> inventory.addKept(AgentReports.ref(key)));
          slot.active().ifPresent(plugin -> inventory.setActive(AgentReports.ref(plugin.key())));
          return inventory.build();
        });
  }

  @Override
  public StreamObserver<PushRequest> push(StreamObserver<PushResponse> observer) {
    var push = new PushStream(store, observer);
    // This also runs when a message cannot be parsed, which the stream observer is not notified of.
    ((ServerCallStreamObserver<PushResponse>) observer).setOnCloseHandler(push::close);
    return push;
  }

  @Override
  public void activate(ActivateRequest request, StreamObserver<ActivateResponse> observer) {
    respond(
        observer,
        () -> {
          probation.activate(AgentReports.key(request.getRef()));
          return ActivateResponse.getDefaultInstance();
        });
  }

  @Override
  public void drop(DropRequest request, StreamObserver<DropResponse> observer) {
    respond(
        observer,
        () -> {
          if (!request.getDigest().matches("[0-9a-f]{64}")) {
            throw new IllegalArgumentException("invalid digest: " + request.getDigest());
          }
          if (slot.uses(request.getDigest()) || probation.isFallback(request.getDigest())) {
            throw Status.FAILED_PRECONDITION
                .withDescription("the plugin is in use")
                .asRuntimeException();
          }
          store.delete(request.getDigest());
          probation.forgetRejection(request.getDigest());
          return DropResponse.getDefaultInstance();
        });
  }

  private interface Handler<T> {
    T get() throws IOException, InterruptedException;
  }

  private static <T> void respond(StreamObserver<T> observer, Handler<T> handler) {
    T message;
    try {
      message = handler.get();
    } catch (IOException | InterruptedException | RuntimeException e) {
      observer.onError(GrpcErrors.of(e));
      return;
    }
    observer.onNext(message);
    observer.onCompleted();
  }
}
