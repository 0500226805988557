package io.upm.agent.store;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.agent.process.ChildEnvironment;
import io.upm.spi.PluginException;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoreLocation;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * Runs the mover, the program that transfers data between local programs and object stores. Each
 * task is a child process that ends with the agent.
 */
public final class Mover {
  /** Time for the mover to abort an incomplete upload. */
  private static final long GRACE_SECONDS = 15;

  private static final JsonMapper JSON = JsonMapper.builder().build();

  private final Path program;

  public Mover(Path program) {
    this.program = program;
  }

  /** Returns an object store that is accessed through the mover. */
  public ObjectStore at(StoreLocation location) {
    return new MoverStore(this, location);
  }

  /**
   * Runs a task.
   *
   * @throws PluginException if it fails or the thread is interrupted; the transfer has stopped then
   */
  MoverReport run(MoverTask task, LongConsumer progress) {
    Process process = start();
    try {
      OutputStream input = process.getOutputStream();
      var report = new FutureTask<>(() -> readReports(process, progress));
      Thread.ofVirtual().name("mover " + process.pid()).start(report);
      // Standard input stays open, because closing it tells the mover to abort.
      input.write(JSON.writeValueAsBytes(task));
      input.write('\n');
      input.flush();
      return report.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw PluginException.retryable("interrupted during the data transfer", e);
    } catch (IOException | ExecutionException e) {
      throw PluginException.retryable("the mover failed: " + e.getMessage(), e);
    } finally {
      stop(process);
    }
  }

  private Process start() {
    var builder = new ProcessBuilder(program.toString()).redirectError(Redirect.INHERIT);
    ChildEnvironment.prepare(builder.environment(), java.util.Map.of());
    try {
      return builder.start();
    } catch (IOException e) {
      throw PluginException.internal("cannot start %s: %s".formatted(program, e.getMessage()), e);
    }
  }

  /** Reads the mover's progress lines. The last line is the result. */
  private static MoverReport readReports(Process process, LongConsumer progress)
      throws IOException {
    try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        MoverReport report = JSON.readValue(line, MoverReport.class);
        if (report.bytes() == null) {
          return report;
        }
        progress.accept(report.bytes());
      }
    }
    throw new IOException("it exited without a result");
  }

  private static void stop(Process process) {
    boolean interrupted = Thread.interrupted();
    try {
      process.getOutputStream().close();
      if (!process.waitFor(GRACE_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
    } catch (IOException e) {
      // The mover exited before it had read all input.
    } catch (InterruptedException e) {
      process.destroyForcibly();
      interrupted = true;
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
