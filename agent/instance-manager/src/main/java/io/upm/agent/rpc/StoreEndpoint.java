package io.upm.agent.rpc;

import io.grpc.stub.StreamObserver;
import io.upm.agent.protocol.v1.ProbeStoreRequest;
import io.upm.agent.protocol.v1.ProbeStoreResponse;
import io.upm.agent.protocol.v1.StoreServiceGrpc.StoreServiceImplBase;
import io.upm.agent.store.Mover;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.store.StoreLocation;
import java.util.Map;

/** The gRPC service that tests an object store. */
final class StoreEndpoint extends StoreServiceImplBase {
  private final Mover mover;

  StoreEndpoint(Mover mover) {
    this.mover = mover;
  }

  @Override
  public void probe(ProbeStoreRequest request, StreamObserver<ProbeStoreResponse> observer) {
    observer.onNext(ProbeStoreResponse.newBuilder().putAllErrors(findErrors(request)).build());
    observer.onCompleted();
  }

  private Map<String, String> findErrors(ProbeStoreRequest request) {
    var location =
        new StoreLocation(
            request.getEndpoint(),
            request.getRegion(),
            request.getBucket(),
            request.getSecretsOrDefault("ca.crt", ""),
            request.getSecretsOrDefault("accessKey", ""),
            Password.of(request.getSecretsOrDefault("secretKey", "")),
            Password.of(request.getSecretsOrDefault("sessionToken", "")));
    try {
      return mover.at(location, request.getOptions()).probe(request.getKey());
    } catch (PluginException e) {
      String message = String.valueOf(e.getMessage());
      return Map.of("write", message, "read", message, "delete", message);
    }
  }
}
