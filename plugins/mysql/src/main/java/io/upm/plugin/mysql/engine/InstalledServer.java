package io.upm.plugin.mysql.engine;

import io.upm.plugin.kit.upgrade.ImageVersion;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The image's {@code mysqld}. Its version may differ from {@code spec.version}, because a tag can
 * name any release. Thread-safe.
 */
public final class InstalledServer {
  private static final Pattern VERSION = Pattern.compile("\\bVer (\\d+\\.\\d+\\.\\d+)");
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final ProcessRunner processes;
  private volatile Optional<EngineVersion> version = Optional.empty();

  public InstalledServer(ProcessRunner processes) {
    this.processes = processes;
  }

  /** Returns empty if the program doesn't print a version. It runs only until it has. */
  Optional<EngineVersion> version(Instance instance) {
    if (version.isEmpty()) {
      Matcher found =
          VERSION.matcher(processes.run(command(instance), new byte[0], TIMEOUT).output());
      version = found.find() ? EngineVersion.tryParse(found.group(1)) : Optional.empty();
    }
    return version;
  }

  /**
   * Returns its version.
   *
   * @throws io.upm.spi.PluginException of kind USER if it doesn't run, or is of another release
   *     series than the instance
   */
  public EngineVersion requireReleaseSeries(Instance instance) {
    return new ImageVersion(MysqlEngine.DESCRIPTOR, VERSION)
        .check(instance, processes, command(instance));
  }

  private static ProcessSpec command(Instance instance) {
    return new ProcessSpec(
        List.of("mysqld", "--no-defaults", "--version"), Map.of(), instance.layout().data());
  }
}
