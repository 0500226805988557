package io.upm.plugin.kit.upgrade;

import io.upm.plugin.kit.FileWork;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;

/**
 * Lets a server check its configuration, if it has no option for that. It is started with a defect
 * that it notices after all settings, and before it contacts anyone, such as having no port.
 *
 * @param accepted what the server prints about that defect
 * @param defect the lines that cause it, at the end of a configuration file
 */
public record TrialStart(String accepted, List<String> defect) {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /**
   * Adds the defect to a file that the server reads last, and runs the server.
   *
   * @throws PluginException of kind USER if the server exits for another reason
   */
  public void run(Instance instance, ProcessRunner processes, ProcessSpec server, Path file) {
    FileWork.run(
        "the configuration check can't be prepared",
        () ->
            Files.writeString(
                file, "\n" + String.join("\n", defect) + "\n", StandardOpenOption.APPEND));
    ProcessRunner.Result result = processes.run(server, new byte[0], TIMEOUT);
    if (!result.output().contains(accepted)) {
      throw refusal(instance, ImageVersion.describe(result));
    }
  }

  /** Returns the error for a configuration that the instance's version doesn't start with. */
  public static PluginException refusal(Instance instance, String cause) {
    return PluginException.user(
        ("Version %s doesn't start with the set's configuration (%s). Change spec.parameters or"
                + " spec.image.")
            .formatted(instance.version().unqualified(), cause));
  }
}
