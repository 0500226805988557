package io.upm.plugin.redis.importing;

import io.upm.plugin.kit.importing.ImportFindings;
import io.upm.plugin.kit.importing.WritePause;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisInfo;
import io.upm.spi.PluginException;
import java.io.IOException;
import java.time.Duration;

/** Moves the writes from the source to the target. */
record RedisImportCutover(
    ImportRelay relay, SourceFollower follower, SourceLogin login, ImportTarget target) {
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofMinutes(2);

  /** Returns how long neither server accepted writes. */
  Duration run(Duration maxPause) throws IOException, RedisFailure, InterruptedException {
    TargetLink link = follower.link();
    target.awaitDurable(link);
    WritePause pause;
    try (RespConnection source = login.openOrExplain()) {
      // The pause then only has to cover the writes of the last moment.
      if (!follower.awaitOffset(follower.offsetIn(source.info("replication")), CATCH_UP_TIMEOUT)) {
        throw new IOException("the UnitSet doesn't catch up with the source");
      }
      requireIntactTarget();
      source.setTimeout(maxPause);
      pause = new WritePause(maxPause);
      try {
        fenceAndDrain(new SourceFence(source, follower.importId()), link, pause);
      } catch (IOException | RedisFailure | InterruptedException | RuntimeException failure) {
        reopenSource(failure);
        throw failure;
      }
    }
    try {
      // Nothing from the source may arrive after a client's write.
      relay.stopFollowing();
      target.commit(link, follower.importId());
    } catch (IOException | RedisFailure | PluginException e) {
      throw PluginException.retryable(
          "The source stays read-only, because the UnitSet may have been opened. Repeat the cutover. The cause: "
              + e.getMessage(),
          e);
    }
    return pause.elapsed();
  }

  private void fenceAndDrain(SourceFence fence, TargetLink link, WritePause pause)
      throws IOException, RedisFailure, InterruptedException {
    fence.raise();
    long offset = follower.offsetIn(fence.verify());
    String awaited = "all units to catch up";
    if (!follower.awaitOffset(offset, pause.remaining(awaited))
        || !target.isEverywhereWithin(link, link.flush(), pause.remaining(awaited))) {
      throw pause.exceeded(awaited);
    }
    requireIntactTarget();
    // A restart of the source would have removed the fence.
    follower.offsetIn(fence.verify());
  }

  private void requireIntactTarget() throws RedisFailure {
    RedisInfo info = target.session().info();
    if (info.number(ImportTarget.REPLICATION_ERRORS) > follower.errorsBefore()) {
      throw PluginException.user(
          "The UnitSet could not apply a write of the source. The unit's log names the command. Abort the import and start it again.");
    }
    long maxMemory = info.number("maxmemory");
    if (maxMemory > 0 && RedisImportCheck.dataBytes(info) > maxMemory) {
      throw PluginException.user(
          "The data have outgrown the UnitSet's maxmemory of %s, so it would evict keys or refuse writes. Raise its memory limit."
              .formatted(ImportFindings.size(maxMemory)));
    }
  }

  /** It uses a new connection, because the failure may have been that of the old one. */
  private void reopenSource(Exception failure) {
    boolean interrupted = Thread.interrupted();
    try (RespConnection source = login.open()) {
      new SourceFence(source, follower.importId()).lower();
    } catch (IOException e) {
      throw PluginException.retryable(
          "The cutover failed, and the source may still be read-only (%s). Repeat the cutover, or abort the import. The cause: %s"
              .formatted(e.getMessage(), failure.getMessage()),
          failure);
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
