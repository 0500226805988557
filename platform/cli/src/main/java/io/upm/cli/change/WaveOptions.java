package io.upm.cli.change;

import io.upm.cli.support.CliException;
import io.upm.cli.support.DurationConverter;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.FleetOptions;
import io.upm.cli.support.WaitOptions;
import io.upm.operations.fleet.WaveProgress;
import io.upm.operations.fleet.WaveSizes;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of the commands that change the selected sets in waves. */
final class WaveOptions {
  static final List<String> NAMES =
      Stream.concat(FleetOptions.NAMES.stream(), Stream.of("--waves", "--soak")).toList();

  static final String HELP =
      "With -A, -l or --type, it changes the selected sets in waves, and halts at the first failure. --timeout then applies to each set.";

  @Mixin private final FleetOptions fleet = new FleetOptions();

  @Option(
      names = "--waves",
      paramLabel = "LIST",
      description =
          "With a selector: how many sets are done after each wave. Default: 1,10%%,100%%.")
  private String waves = "1,10%,100%";

  @Option(
      names = "--soak",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description =
          "With a selector: how long the sets of a wave must stay ready, without a restart or a failover. Default: 1m.")
  private Duration soak = Duration.ofMinutes(1);

  boolean isDryRun() {
    return fleet.isDryRun();
  }

  WaveSizes sizes() {
    try {
      return WaveSizes.parse(waves);
    } catch (IllegalArgumentException e) {
      throw new CliException(ExitCodes.USAGE, "--waves: " + e.getMessage());
    }
  }

  WaveProgress.Limits limits(WaitOptions waiting) {
    if (!waiting.waits()) {
      throw new CliException(
          ExitCodes.USAGE,
          "each wave waits for the previous one, so a selector can't be used with --wait=false");
    }
    return new WaveProgress.Limits(fleet.parallel(), soak, waiting.timeout());
  }
}
