package io.upm.plugin.router;

import io.upm.spi.PluginException;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Asks the router's program for its version, because the REST API would need an account. It asks
 * once, because a container's image never changes.
 */
final class RouterVersion {
  private static final Pattern VERSION = Pattern.compile("\\bVer (\\d+(?:\\.\\d+)+)");
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final ProcessRunner processes;
  private volatile @Nullable String output;

  RouterVersion(ProcessRunner processes) {
    this.processes = processes;
  }

  /** Adds the version to a running router's health. After a failure, the next call asks again. */
  Health addTo(Health health, Instance instance) {
    if (!health.alive()) {
      return health;
    }
    if (output == null) {
      var command =
          new ProcessSpec(
              List.of(RouterLifecycle.PROGRAM, "--version"), Map.of(), instance.layout().run());
      try {
        output = processes.run(command, new byte[0], TIMEOUT).output();
      } catch (PluginException _) {
        return health;
      }
    }
    Matcher version = VERSION.matcher(output);
    return version.find() ? health.withFact(Health.RUNNING_VERSION, version.group(1)) : health;
  }
}
