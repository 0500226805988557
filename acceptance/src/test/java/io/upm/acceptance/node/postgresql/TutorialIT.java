package io.upm.acceptance.node.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.HostStore;
import io.upm.acceptance.node.support.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs each {@code sh} block of the tutorial, and finds the lines of the {@code text} block after
 * it.
 */
@Tag("side-by-side")
@Tag("postgresql")
class TutorialIT {
  private static final Path REPOSITORY = Path.of("..").toAbsolutePath().normalize();
  private static final Pattern STEP =
      Pattern.compile("```sh\n([^`]*)```\\s*(?:```text\n([^`]*)```)?");
  private static final String TOOLS =
      """
      upm() { "$UPM" "$1" --namespace "$NAMESPACE" "${@:2}"; }
      kubectl() { "$KUBECTL" --namespace "$NAMESPACE" "$@"; }
      """;

  @Test
  void itsCommandsPrintWhatItShows(@TempDir Path directory)
      throws IOException, InterruptedException {
    List<MatchResult> steps =
        STEP.matcher(Files.readString(REPOSITORY.resolve("docs/tutorial.md"))).results().toList();
    assertThat(steps).anyMatch(step -> step.group(1).contains("upm recover"));
    try (var cluster = Cluster.inNamespace("acceptance-tutorial");
        var store = HostStore.start(cluster.client.getMasterUrl().getHost(), directory)) {
      Path keys = Files.createDirectory(directory.resolve("keys"));
      Files.writeString(keys.resolve("accessKey"), store.bucket().accessKey());
      Files.writeString(keys.resolve("secretKey"), store.secretKey());
      Map<String, String> environment =
          Map.of(
              "KUBECONFIG", System.getenv("UPM_KUBECONFIG"),
              "UPM", REPOSITORY.resolve("upm").toString(),
              "KUBECTL", Tool.kubectl(),
              "NAMESPACE", cluster.namespace,
              "KEYS", keys.toString(),
              "ENDPOINT", store.endpoint());
      for (MatchResult step : steps) {
        String output =
            run(step.group(1), environment, directory.resolve("output"))
                .replace(cluster.namespace, "default");
        System.out.print(output);
        assertThat(stableLines(output))
            .as(step.group(1))
            .containsAll(stableLines(Objects.toString(step.group(2), "")));
      }
    }
  }

  private static String run(String commands, Map<String, String> environment, Path output)
      throws IOException, InterruptedException {
    var builder =
        new ProcessBuilder("bash", "-euc", TOOLS + commands)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().putAll(environment);
    Process shell = builder.start();
    try {
      assertThat(shell.waitFor(Duration.ofMinutes(12)) && shell.exitValue() == 0)
          .as("%s%n%s", commands, Files.readString(output))
          .isTrue();
      return Files.readString(output);
    } finally {
      shell.destroyForcibly();
    }
  }

  /** Times, transaction ids, the new primary and the widths of columns differ between runs. */
  private static List<String> stableLines(String text) {
    return text.lines()
        // A table has an estimate of its rows only once it has been analyzed.
        .map(line -> line.strip().replaceAll(" +(~[\\d,]+ +)?", " "))
        .map(line ->
            line.matches(".*(\\d{4}-\\d\\d-\\d\\dT|orders-\\d).*")
                ? line.replaceAll("\\d+", "0")
                : line)
        .toList();
  }
}
