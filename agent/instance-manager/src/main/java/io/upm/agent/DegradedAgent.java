package io.upm.agent;

import io.upm.agent.protocol.v1.ContainerReport;
import io.upm.agent.report.Phase;
import io.upm.agent.report.Status;
import io.upm.agent.report.StatusHolder;
import io.upm.agent.rpc.RpcServer;
import io.upm.agent.state.StateDirectory;
import io.upm.agent.state.UnusableVolumeException;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs in place of the agent while the data volume is not writable. It supervises nothing and only
 * reports the cause. If the process exited instead, the runtime would only see an unreachable
 * agent.
 */
final class DegradedAgent implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DegradedAgent.class);

  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

  private final StatusHolder board = new StatusHolder();
  private final Settings settings;
  private final String version;
  private @Nullable RpcServer rpc;

  private DegradedAgent(Settings settings, String version) {
    this.settings = settings;
    this.version = version;
  }

  /**
   * Reports the problem until the volume becomes writable.
   *
   * @param end completes when the process must exit
   * @return true if the volume is writable, false if the process must exit first
   */
  static boolean runUntilWritable(
      Settings settings, String version, UnusableVolumeException problem, Future<?> end)
      throws InterruptedException {
    try (var degraded = new DegradedAgent(settings, version)) {
      Optional<UnusableVolumeException> currentProblem = Optional.of(problem);
      while (currentProblem.isPresent()) {
        if (end.isDone()) {
          return false;
        }
        degraded.reportProblem(currentProblem.get());
        Thread.sleep(RETRY_INTERVAL);
        currentProblem = checkWritable(problem.volume());
      }
      return true;
    }
  }

  private static Optional<UnusableVolumeException> checkWritable(StateDirectory volume) {
    try {
      volume.create();
      return Optional.empty();
    } catch (UnusableVolumeException e) {
      return Optional.of(e);
    }
  }

  /**
   * Publishes the problem. If certificates are missing, the next call tries to start the server
   * again.
   */
  private void reportProblem(UnusableVolumeException problem) {
    String reason = String.valueOf(problem.getMessage());
    Status.Cause cause =
        problem.isAccessDenied() ? Status.Cause.VOLUME_ACCESS_DENIED : Status.Cause.NONE;
    board.update(status ->
        new Status(
            Optional.empty(),
            0,
            new Status.EngineProcess(Phase.BLOCKED, reason, 0, 0, 0, cause),
            Optional.empty(),
            status.config(),
            status.accounts(),
            status.fullVolumes(),
            ContainerReport.getDefaultInstance(),
            status.probation()));
    board.markInitialized();
    if (rpc != null) {
      return;
    }
    LOG.error("the agent cannot supervise the engine: {}", reason);
    try {
      rpc = RpcServer.startStatusOnly(board, settings.files().tls(), settings.grpcPort(), version);
    } catch (IOException | GeneralSecurityException e) {
      LOG.warn("cannot start the gRPC server to report the problem yet: {}", e.toString());
    }
  }

  @Override
  public void close() {
    if (rpc != null) {
      rpc.close();
    }
  }
}
