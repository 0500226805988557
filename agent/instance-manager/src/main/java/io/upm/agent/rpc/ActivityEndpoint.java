package io.upm.agent.rpc;

import io.grpc.stub.StreamObserver;
import io.upm.agent.protocol.v1.ActivityRequest;
import io.upm.agent.protocol.v1.ActivityResponse;
import io.upm.agent.protocol.v1.ActivityServiceGrpc;
import io.upm.agent.scrape.ActivityReader;

/** The gRPC service that reads the engine's activity. */
final class ActivityEndpoint extends ActivityServiceGrpc.ActivityServiceImplBase {
  private final ActivityReader reader;

  ActivityEndpoint(ActivityReader reader) {
    this.reader = reader;
  }

  @Override
  public void read(ActivityRequest request, StreamObserver<ActivityResponse> observer) {
    observer.onNext(
        ActivityResponse.newBuilder().setJson(reader.read(request.getSubject())).build());
    observer.onCompleted();
  }
}
