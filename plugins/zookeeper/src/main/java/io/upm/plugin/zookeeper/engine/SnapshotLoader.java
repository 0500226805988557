package io.upm.plugin.zookeeper.engine;

import io.upm.plugin.zookeeper.config.ZookeeperConfig;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Loads a snapshot with ZooKeeper's own classes, and with the server's heap and settings. */
public final class SnapshotLoader {
  private static final Duration TIMEOUT = Duration.ofHours(1);

  private SnapshotLoader() {}

  /**
   * Returns ZooKeeper's error, if any. The server must be stopped, because this needs its memory.
   */
  public static Optional<String> errorOf(Path snapshot, ActionContext context) {
    ProcessSpec reader =
        ZookeeperConfig.java(
            context.instance(),
            "org.apache.zookeeper.server.SnapshotFormatter",
            snapshot.toString());
    ProcessRunner.Result result = context.processes().run(reader, new byte[0], TIMEOUT);
    if (result.succeeded()) {
      return Optional.empty();
    }
    // The other lines contain znode names.
    return result
        .output()
        .lines()
        .filter(line -> line.matches("(Exception in|Terminating).*"))
        .findFirst()
        .or(() -> Optional.of("exit code " + result.exitCode()));
  }
}
