package io.upm.cli.importing;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.upm.api.EngineContainer;
import io.upm.api.GrpcCallStatus;
import io.upm.api.Unit;
import io.upm.cli.connect.PodProcess;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.records.capability.ImportCodec;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;

/** The steps of {@code upm import --file}. The plugin names the upload's path, and loads it. */
record FileImport(ImportWorkflow workflow, String id, Path file, long bytes) {
  private static final int CHUNK_BYTES = 32 << 10;

  /** Returns the size of the file that {@code --file} names. */
  static long sizeOf(Path file) {
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw unreadable(file);
    }
    return file.toFile().length();
  }

  private static CliException unreadable(Path file) {
    return new CliException(
        ExitCodes.USAGE, "--file: %s doesn't exist, or is not a readable file".formatted(file));
  }

  /**
   * Uploads and checks the file, and returns the exit code.
   *
   * @param proceeds whether to load a file that has passed the check
   */
  int run(BooleanSupplier proceeds) throws InterruptedException {
    GrpcCallStatus prepared = step("prepare");
    if (!ImportCodec.decodeFindings(/* message= */ "", prepared.values()).blockers().isEmpty()) {
      workflow.printFindings(prepared);
      return ExitCodes.FAILURE;
    }
    boolean loads = false;
    try {
      upload(prepared.values().getOrDefault("path", ""));
      if (!workflow.printFindings(step("check"))) {
        return ExitCodes.FAILURE;
      }
      loads = proceeds.getAsBoolean();
    } finally {
      if (!loads) {
        step("discard");
      }
    }
    if (loads) {
      workflow.printOpened(step("load"));
      workflow.startFullBackup();
    }
    return ExitCodes.OK;
  }

  private GrpcCallStatus step(String name) throws InterruptedException {
    return workflow
        .calls()
        .runForFile(
            JsonNodeFactory.instance
                .objectNode()
                .put(ImportSecret.ID, id)
                .put("step", name)
                .put("bytes", bytes));
  }

  private void upload(String path) throws InterruptedException {
    Unit primary = workflow.calls().primary();
    var place =
        new PodProcess.Place(
            workflow.client(),
            primary.getMetadata().getNamespace(),
            primary.getMetadata().getName(),
            EngineContainer.of(primary).map(EngineContainer::type).orElse(""));
    var output = new ByteArrayOutputStream();
    try (InputStream in = Files.newInputStream(file);
        PodProcess process =
            PodProcess.start(
                "transfer",
                place,
                List.of("sh", "-c", "umask 077 && cat >\"$0\"", path),
                new PodProcess.Streams(output, output, /* terminal= */ false))) {
      for (byte[] chunk = in.readNBytes(CHUNK_BYTES);
          chunk.length > 0;
          chunk = in.readNBytes(CHUNK_BYTES)) {
        process.write(chunk);
      }
      process.closeInput();
      if (process.awaitExit() != 0) {
        throw new CliException(
            ExitCodes.FAILURE,
            "the file can't be uploaded to %s: %s"
                .formatted(place.pod(), output.toString(StandardCharsets.UTF_8).strip()));
      }
    } catch (IOException e) {
      throw unreadable(file);
    }
  }
}
