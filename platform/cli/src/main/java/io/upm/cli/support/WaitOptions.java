package io.upm.cli.support;

import java.time.Duration;
import picocli.CommandLine.Option;

/** The options that control whether and how long a command waits for its operation. */
public final class WaitOptions {
  @Option(
      names = "--wait",
      paramLabel = "true|false",
      arity = "0..1",
      defaultValue = "true",
      fallbackValue = "true",
      description = "Waits until the operation is done, and shows progress. Default: true.")
  private boolean wait;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      defaultValue = "10m",
      description =
          "How long to wait, such as 90s. Default: 10m. The operation continues after"
              + " a timeout.")
  private Duration timeout;

  public boolean waits() {
    return wait;
  }

  public Duration timeout() {
    return timeout;
  }
}
