package io.upm.cli.hub;

import io.upm.cli.support.DurationConverter;
import java.time.Duration;
import picocli.CommandLine.Option;

/** The option that the commands for the hub's data share. */
final class HubDataOptions {
  static final String HELP_NO_HUB = "3:the hub isn't installed";

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      defaultValue = "10m",
      description = "How long to wait for each Pod that has to start, such as 90s. Default: 10m.")
  private Duration timeout;

  Duration timeout() {
    return timeout;
  }
}
