package io.upm.agent.process;

import io.upm.agent.inspect.ImageContents;
import io.upm.spi.PluginException;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * Runs programs as children of the agent, with a timeout and bounded output. They die with the
 * agent: the launcher kills a dead agent's session, so the next agent never finds one still
 * running.
 */
public final class LimitedProcessRunner implements ProcessRunner {
  private static final int MAX_OUTPUT_BYTES = 64 << 10;
  private static final Duration OUTPUT_TIMEOUT = Duration.ofSeconds(2);

  @Override
  public Result run(ProcessSpec spec, byte[] input, Duration limit) {
    String program = spec.command().getFirst();
    Process process = start(spec, program);
    try {
      var output = new FutureTask<>(() -> tail(process.getInputStream()));
      Thread.ofVirtual().name("output of " + program).start(output);
      Thread.ofVirtual().name("input of " + program).start(() -> writeInput(process, input));
      if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
        throw PluginException.retryable(
            "%s did not finish within %d s".formatted(program, limit.toSeconds()), null);
      }
      return new Result(process.exitValue(), awaitOutput(output));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw PluginException.retryable(program + " was interrupted", e);
    } catch (ExecutionException e) {
      throw PluginException.retryable("cannot read the output of %s".formatted(program), e);
    } finally {
      kill(process);
    }
  }

  private static Process start(ProcessSpec spec, String program) {
    var builder =
        new ProcessBuilder(spec.command())
            .directory(spec.directory().toFile())
            .redirectErrorStream(true);
    ChildEnvironment.prepare(builder.environment(), spec.environment());
    try {
      return builder.start();
    } catch (IOException e) {
      if (!ImageContents.ofThisContainer().hasProgram(spec.command().getFirst())) {
        throw PluginException.user("the image lacks the program " + program, e);
      }
      throw PluginException.retryable("cannot start %s: %s".formatted(program, e.getMessage()), e);
    }
  }

  /** The program's children may keep its output open, so the wait is limited. */
  private static String awaitOutput(FutureTask<String> output)
      throws InterruptedException, ExecutionException {
    try {
      return output.get(OUTPUT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      return "";
    }
  }

  private static void writeInput(Process process, byte[] input) {
    try (OutputStream stream = process.getOutputStream()) {
      stream.write(input);
    } catch (IOException e) {
      // The program exited without reading all input. Its exit code shows whether that is a
      // failure.
    }
  }

  private static String tail(InputStream stream) throws IOException {
    byte[] kept = new byte[MAX_OUTPUT_BYTES];
    byte[] buffer = new byte[8 << 10];
    long total = 0;
    for (int read = stream.read(buffer); read >= 0; read = stream.read(buffer)) {
      for (int i = 0; i < read; i++) {
        kept[(int) (total++ % MAX_OUTPUT_BYTES)] = buffer[i];
      }
    }
    if (total <= MAX_OUTPUT_BYTES) {
      return new String(kept, 0, (int) total, StandardCharsets.UTF_8);
    }
    int start = (int) (total % MAX_OUTPUT_BYTES);
    return new String(kept, start, MAX_OUTPUT_BYTES - start, StandardCharsets.UTF_8)
        + new String(kept, 0, start, StandardCharsets.UTF_8);
  }

  private static void kill(Process process) {
    if (process.isAlive()) {
      try (Stream<ProcessHandle> children = process.descendants()) {
        children.forEach(ProcessHandle::destroyForcibly);
      }
      process.destroyForcibly();
    }
  }
}
