package io.upm.agent.plugin;

import io.upm.agent.state.DurableFile;
import io.upm.host.archive.PluginKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores what the next agent must know about a new plugin version. The probation is on the data
 * volume, because a version that can't start the engine shows that only in the next Pod. The rest
 * ends with the container. Not thread-safe.
 */
public final class ProbationFiles {
  private static final Logger LOG = LoggerFactory.getLogger(ProbationFiles.class);

  private final Path probation;
  private final Path rejection;
  private final Path loads;

  /** A version that is replaced by the fallback if it fails before the given time. */
  public record Probation(PluginKey candidate, PluginKey fallback, Instant until) {}

  /** A failure of a version, which counts until the given time. */
  public record Failure(PluginKey plugin, String reason, Instant until) {}

  /**
   * @param run the directory that the launcher empties when the container starts
   */
  public ProbationFiles(Path probation, Path run) {
    this.probation = probation;
    this.rejection = run.resolve("plugin-rejection");
    this.loads = run.resolve("plugin-loads");
  }

  public Optional<Probation> readProbation() {
    return read(
        probation,
        lines ->
            new Probation(
                PluginStore.parseKey(lines[0]),
                PluginStore.parseKey(lines[2]),
                Instant.parse(lines[1])));
  }

  public void writeProbation(Probation value) throws IOException {
    DurableFile.write(
        probation,
        PluginStore.line(value.candidate())
            + value.until()
            + "\n"
            + PluginStore.line(value.fallback()));
  }

  public void deleteProbation() throws IOException {
    Files.deleteIfExists(probation);
  }

  public Optional<Failure> readRejection() {
    return read(
        rejection,
        lines -> new Failure(PluginStore.parseKey(lines[0]), lines[2], Instant.parse(lines[1])));
  }

  public void writeRejection(Failure value) throws IOException {
    DurableFile.write(
        rejection, PluginStore.line(value.plugin()) + value.until() + "\n" + value.reason());
  }

  public void deleteRejection() throws IOException {
    Files.deleteIfExists(rejection);
  }

  /**
   * Records that this agent loads a version, and returns how many did so since {@link #resetLoads}.
   */
  public int countLoad(PluginKey plugin) throws IOException {
    int earlier =
        read(loads, lines -> lines[0].equals(plugin.digest()) ? Integer.parseInt(lines[1]) : 0)
            .orElse(0);
    DurableFile.write(loads, plugin.digest() + "\n" + (earlier + 1));
    return earlier;
  }

  public void resetLoads() throws IOException {
    Files.deleteIfExists(loads);
  }

  private static <T> Optional<T> read(Path file, Function<String[], T> parser) {
    try {
      return Files.exists(file)
          ? Optional.of(parser.apply(Files.readString(file).split("\n", 3)))
          : Optional.empty();
    } catch (IOException | RuntimeException e) {
      LOG.warn("ignoring {}: {}", file, e.toString());
      return Optional.empty();
    }
  }
}
