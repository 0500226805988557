package io.upm.cli.connect;

import io.upm.api.VolumeNames;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Reads the engine's own logs, which have the values that the Pod's log lacks. */
record FullLog(PodProcess.Place place) {
  /** The agent keeps more than this of the engine's output. */
  private static final int MAX_BYTES = 8 << 20;

  /**
   * @param source {@code engine}, or the name of a log file
   * @param tail how many of the last lines to return
   */
  List<String> read(String source, Optional<Integer> tail) {
    var text = new ByteArrayOutputStream();
    String file = "%s/logs/%s.log".formatted(VolumeNames.RUN_PATH, source);
    List<String> command = List.of("tail", "-c", Integer.toString(MAX_BYTES), file);
    var streams =
        new PodProcess.Streams(text, OutputStream.nullOutputStream(), /* terminal= */ false);
    try (var process = PodProcess.start("query", place, command, streams)) {
      if (process.awaitExit() != 0 || text.size() == 0) {
        throw new CliException(
            ExitCodes.FAILURE,
            "%s has no full log '%s'. Without one, the Pod's log has whatever the engine wrote: upm logs %s -n %s"
                .formatted(place.pod(), source, place.pod(), place.namespace()));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CliException(ExitCodes.FAILURE, "reading the log was interrupted");
    }
    List<String> lines = text.toString(StandardCharsets.UTF_8).lines().toList();
    return lines.subList(Math.max(0, lines.size() - tail.orElse(lines.size())), lines.size());
  }
}
