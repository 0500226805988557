package io.upm.agent;

import io.upm.agent.report.Phase;
import io.upm.agent.report.Status;
import io.upm.agent.report.StatusBoard;
import io.upm.agent.rpc.RpcServer;
import io.upm.agent.state.StateDirectory;
import io.upm.agent.state.UnusableVolume;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An agent without a data volume that it can write to. It looks after nothing, and tells why: were
 * it to end, the runtime would know no more than that nobody answers.
 */
final class Stranded implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Stranded.class);

  private static final Duration LOOK = Duration.ofSeconds(2);

  private final StatusBoard board = new StatusBoard();
  private final Settings settings;
  private final String version;
  private @Nullable RpcServer rpc;

  private Stranded(Settings settings, String version) {
    this.settings = settings;
    this.version = version;
  }

  /**
   * Tells why until the volume can be written to.
   *
   * @param end done when the process is to end
   * @return whether it can; false when the process is to end before
   */
  static boolean outlast(Settings settings, String version, UnusableVolume why, Future<?> end)
      throws InterruptedException {
    try (var stranded = new Stranded(settings, version)) {
      Optional<UnusableVolume> present = Optional.of(why);
      while (present.isPresent()) {
        if (end.isDone()) {
          return false;
        }
        stranded.tell(present.get());
        Thread.sleep(LOOK);
        present = look(why.volume());
      }
      return true;
    }
  }

  private static Optional<UnusableVolume> look(StateDirectory volume) {
    try {
      volume.create();
      return Optional.empty();
    } catch (UnusableVolume e) {
      return Optional.of(e);
    }
  }

  /** Without certificates it is tried again next time. */
  private void tell(UnusableVolume why) {
    String reason = String.valueOf(why.getMessage());
    Status.Cause cause =
        why.isAccessDenied() ? Status.Cause.VOLUME_ACCESS_DENIED : Status.Cause.NONE;
    board.update(status ->
        new Status(
            Optional.empty(),
            0,
            new Status.EngineProcess(Phase.BLOCKED, reason, 0, 0, 0, cause),
            Optional.empty(),
            status.config(),
            status.accounts(),
            status.fullVolumes()));
    board.settle();
    if (rpc != null) {
      return;
    }
    LOG.error("the agent can't work: {}", reason);
    try {
      rpc = RpcServer.tell(board, settings.files().tls(), settings.grpcPort(), version);
    } catch (IOException | GeneralSecurityException e) {
      LOG.warn("nobody can be told yet: {}", e.toString());
    }
  }

  @Override
  public void close() {
    if (rpc != null) {
      rpc.close();
    }
  }
}
