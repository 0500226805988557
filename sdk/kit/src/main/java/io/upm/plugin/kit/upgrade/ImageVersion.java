package io.upm.plugin.kit.upgrade;

import io.upm.spi.PluginException;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Asks an image's server for its version, to refuse an image whose server doesn't run, or is of
 * another release series than {@code spec.version}.
 *
 * @param pattern finds the version in the server's output, as its first group
 */
public record ImageVersion(EngineDescriptor engine, Pattern pattern) {
  /** A JVM starts slowly on a busy node. */
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private static final String CAUSE = "Caused by: ";
  private static final int REPORTED_LINES = 3;
  private static final int MAX_REPORTED_LENGTH = 500;

  /**
   * Runs a command that prints the server's version, and returns that version.
   *
   * @throws PluginException of kind USER if the command fails, or the release series is another
   */
  public EngineVersion check(Instance instance, ProcessRunner processes, ProcessSpec command) {
    return check(instance, processes.run(command, new byte[0], TIMEOUT));
  }

  /** Like {@link #check(Instance, ProcessRunner, ProcessSpec)}, for a command that has run. */
  public EngineVersion check(Instance instance, ProcessRunner.Result result) {
    Matcher printed = pattern.matcher(result.output());
    EngineVersion desired = instance.version();
    if (!result.succeeded() || !printed.find()) {
      throw PluginException.user(
          "The image's %s server doesn't run (%s). Set spec.image to a working image of version %s."
              .formatted(engine.displayName(), describe(result), desired.unqualified()));
    }
    EngineVersion found = EngineVersion.parse(printed.group(1));
    if (isOtherSeries(desired, found)) {
      throw PluginException.user(
          ("The image has version %1$s, but spec.version is %2$s, which is another release series."
                  + " Set spec.image to an image of %2$s.")
              .formatted(found, desired.unqualified()));
    }
    return found;
  }

  private boolean isOtherSeries(EngineVersion desired, EngineVersion found) {
    // A plugin's series may begin after the vendor's first patch releases.
    boolean sameMinor = found.at(0) == desired.at(0) && found.at(1) == desired.at(1);
    // A server doesn't print the suffix that names its edition.
    var qualified = new EngineVersion(found.numbers(), desired.suffix());
    return !sameMinor
        && engine.seriesOf(desired).filter(series -> !series.serves(qualified)).isPresent();
  }

  /** Returns a program's exit code, with its exception's root cause or else its last lines. */
  public static String describe(ProcessRunner.Result result) {
    List<String> lines =
        result.output().lines().filter(line -> !line.isBlank() && !line.startsWith("\t")).toList();
    List<String> end = lines.subList(Math.max(0, lines.size() - REPORTED_LINES), lines.size());
    String last =
        lines.reversed().stream()
            .filter(line -> line.startsWith(CAUSE))
            .map(line -> line.substring(CAUSE.length()))
            .findFirst()
            .orElseGet(() -> String.join(" | ", end));
    return "exit code %d%s"
        .formatted(
            result.exitCode(),
            last.isEmpty()
                ? ""
                : ": " + last.substring(Math.max(0, last.length() - MAX_REPORTED_LENGTH)));
  }
}
