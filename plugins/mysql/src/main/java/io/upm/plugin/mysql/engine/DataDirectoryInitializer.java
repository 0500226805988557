package io.upm.plugin.mysql.engine;

import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.spi.PluginException;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Creates a data directory at any path with {@code mysqld --initialize}. */
public final class DataDirectoryInitializer {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private final ProcessRunner processes;
  private final MysqlDataLayout layout;

  public DataDirectoryInitializer(ProcessRunner processes, MysqlDataLayout layout) {
    this.processes = processes;
    this.layout = layout;
  }

  /**
   * Creates the data directory, and the other directories that the server needs.
   *
   * @param target the data directory, which doesn't exist yet
   * @param directory the server's working directory
   * @param accounts the account statements, one per line
   */
  public void initialize(Path target, Path directory, byte[] accounts) throws IOException {
    Initialization.prepareDirectories(layout);
    var command = new ArrayList<String>();
    command.add("mysqld");
    // The rendered file has the settings that can't be changed later, such as the page size.
    command.add(
        Files.isRegularFile(layout.options())
            ? "--defaults-file=" + layout.options()
            : "--no-defaults");
    command.addAll(
        List.of(
            "--initialize-insecure",
            "--datadir=" + target,
            "--init-file=/dev/stdin",
            "--gtid-mode=OFF",
            "--enforce-gtid-consistency=OFF",
            "--log-error-verbosity=2"));
    command.addAll(PrivateServerOptions.options());
    ProcessRunner.Result result =
        processes.run(
            new ProcessSpec(command, Map.of(), directory), TimeZones.appendTo(accounts), TIMEOUT);
    if (!result.succeeded()) {
      throw PluginException.retryable(
          "mysqld --initialize failed with exit code %d: %s"
              .formatted(result.exitCode(), ServerLog.firstError(result.output())),
          null);
    }
    if (!Files.isRegularFile(target.resolve(Initialization.DICTIONARY))) {
      throw PluginException.internal(
          "mysqld --initialize did not create " + Initialization.DICTIONARY, null);
    }
  }
}
