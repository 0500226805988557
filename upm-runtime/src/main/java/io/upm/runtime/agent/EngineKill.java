package io.upm.runtime.agent;

import io.grpc.Channel;
import io.grpc.StatusException;
import io.upm.agent.protocol.v1.InstanceServiceGrpc;
import io.upm.agent.protocol.v1.KillRequest;
import io.upm.spi.PluginException;
import java.time.Duration;

/** Asks an agent to kill its engine's process. */
final class EngineKill {
  /** An agent waits 10 s for the process to exit. */
  private static final Duration TIMEOUT = Duration.ofSeconds(12);

  private EngineKill() {}

  static void send(Channel channel, UnitKey unit, AgentView.EngineRun run, String reason) {
    try {
      var unused =
          InstanceServiceGrpc.newBlockingV2Stub(channel)
              .withDeadlineAfter(TIMEOUT)
              .kill(
                  KillRequest.newBuilder()
                      .setEnginePid(run.pid())
                      .setEngineStartedMillis(run.startedMillis())
                      .setReason(reason)
                      .build());
    } catch (StatusException e) {
      throw PluginException.retryable(
          "the engine of %s could not be killed: %s".formatted(unit, AgentErrors.of(e)), null);
    }
  }
}
