package io.upm.agent.rpc;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.upm.agent.protocol.v1.InstanceReport;
import io.upm.agent.protocol.v1.InstanceServiceGrpc.InstanceServiceImplBase;
import io.upm.agent.protocol.v1.WatchRequest;
import io.upm.agent.report.StatusHolder;
import java.time.Duration;

/** The gRPC service that streams status reports. A degraded agent provides it too. */
class WatchEndpoint extends InstanceServiceImplBase {
  private final StatusHolder board;
  private final AgentReports reports;

  WatchEndpoint(StatusHolder board, AgentReports reports) {
    this.board = board;
    this.reports = reports;
  }

  @Override
  public void watch(WatchRequest request, StreamObserver<InstanceReport> observer) {
    var stream = (ServerCallStreamObserver<InstanceReport>) observer;
    Duration heartbeat =
        request.getHeartbeatMillis() == 0
            ? ReportStream.HEARTBEAT
            : Duration.ofMillis(request.getHeartbeatMillis());
    if (heartbeat.compareTo(ReportStream.MIN_HEARTBEAT) < 0) {
      observer.onError(
          Status.INVALID_ARGUMENT
              .withDescription(
                  "heartbeat_millis is less than " + ReportStream.MIN_HEARTBEAT.toMillis())
              .asRuntimeException());
      return;
    }
    var heartbeats = new ReportStream.Heartbeats(heartbeat, request.getBriefHeartbeats());
    new ReportStream(stream, board, reports, heartbeats).start();
  }
}
