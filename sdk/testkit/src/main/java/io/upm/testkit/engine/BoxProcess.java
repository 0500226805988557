package io.upm.testkit.engine;

import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.instance.StopRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** A long-running process of an {@link EngineBox}. Controlling it needs no root on the host. */
final class BoxProcess {
  /** The outer shell outlives the process, so that a file shows its end without a costly exec. */
  private static final String LAUNCH =
      """
      sh -c 'echo $$ >"$0.new" && mv "$0.new" "$0" && cd "$1" && shift && exec "$@"' "$0/pid" "$@"
      : >"$0/exited"
      """;

  private final EngineBox box;
  private final Path folder;

  BoxProcess(EngineBox box, ProcessSpec spec) {
    this.box = box;
    try {
      this.folder = Files.createTempDirectory(box.root(), "process-");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    var command =
        new ArrayList<>(
            List.of("sh", "-c", LAUNCH, folder.toString(), spec.directory().toString()));
    command.addAll(spec.command());
    box.start(new ProcessSpec(command, spec.environment(), spec.directory()));
  }

  boolean hasExited() {
    return Files.exists(folder.resolve("exited"));
  }

  /** Sends the signal, and fails unless the process exits within the grace period. */
  void stop(StopRequest request) {
    Path pid = folder.resolve("pid");
    TestWaits.until(() -> Files.exists(pid), () -> "The process has not started.\n" + box.log());
    if (!hasExited()) {
      box.exec(
          "0:0",
          List.of(
              "sh",
              "-c",
              "kill -s %s \"$(cat \"$0\")\"".formatted(request.signal()),
              pid.toString()));
    }
    // Even a process that is killed needs some time.
    Duration grace = Collections.max(List.of(request.patience(), Duration.ofSeconds(10)));
    TestWaits.until(
        grace,
        this::hasExited,
        () ->
            "The engine still runs %d s after the signal %s."
                .formatted(grace.toSeconds(), request.signal()));
  }
}
