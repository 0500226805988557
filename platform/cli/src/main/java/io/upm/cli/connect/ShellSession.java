package io.upm.cli.connect;

import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.spi.instance.ClientShell;
import io.upm.spi.instance.ShellRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** Runs a {@link ClientShell} in a container. */
final class ShellSession {
  private static final int CHUNK_BYTES = 32 << 10;
  private static final int FIRST_SIGNAL_EXIT_CODE = 129;

  /** The size is checked when the user types, because Java has no supported API for SIGWINCH. */
  private static final Duration RESIZE_INTERVAL = Duration.ofSeconds(2);

  private final PodProcess.Place place;
  private final ShellRequest request;
  private final ClientShell shell;
  private final ShellScripts scripts;
  private final AtomicBoolean cleanedUp = new AtomicBoolean();

  ShellSession(PodProcess.Place place, ShellRequest request, ClientShell shell) {
    this.place = place;
    this.request = request;
    this.shell = shell;
    this.scripts = new ShellScripts(request.directory());
  }

  String user() {
    return request.login().user();
  }

  /** Returns the client's exit code. */
  int run(InputStream input, OutputStream output, OutputStream errors)
      throws InterruptedException, IOException {
    Optional<LocalTerminal.Size> size =
        request.terminal() ? Optional.of(LocalTerminal.size()) : Optional.empty();
    Optional<LocalTerminal> terminal = size.map(_ -> LocalTerminal.enterRawMode());
    var onSignal = new Thread(() -> cleanUp(terminal));
    Runtime.getRuntime().addShutdownHook(onSignal);
    try {
      runScript(scripts.prepare(shell, size))
          .ifPresent(cause -> {
            throw new CliException(
                ExitCodes.FAILURE,
                "the shell can't be prepared in %s: %s".formatted(place.pod(), cause));
          });
      int exitCode = runClient(input, output, errors);
      if (exitCode < FIRST_SIGNAL_EXIT_CODE) {
        // The session has deleted its own files.
        cleanedUp.set(true);
      }
      return exitCode;
    } finally {
      cleanUp(terminal);
    }
  }

  private int runClient(InputStream input, OutputStream output, OutputStream errors)
      throws InterruptedException, IOException {
    var started = new CompletableFuture<PodProcess>();
    byte[] answer = (request.login().password().reveal() + "\r").getBytes(StandardCharsets.UTF_8);
    try (var prompt =
            new PasswordPrompt(
                shell.passwordPrompt(),
                () -> Thread.startVirtualThread(() -> started.join().write(answer)),
                output);
        PodProcess process =
            PodProcess.start(
                place,
                scripts.command(request.arguments()),
                new PodProcess.Streams(prompt, errors, request.terminal()))) {
      started.complete(process);
      Thread.ofPlatform().daemon().start(() -> forward(input, prompt, process));
      return process.awaitExit();
    }
  }

  private void forward(InputStream input, PasswordPrompt prompt, PodProcess process) {
    var buffer = new byte[CHUNK_BYTES];
    long resized = System.nanoTime();
    try {
      prompt.awaitAnswered();
      for (int count = input.read(buffer); count >= 0; count = input.read(buffer)) {
        if (request.terminal() && System.nanoTime() - resized > RESIZE_INTERVAL.toNanos()) {
          process.resize(LocalTerminal.size());
          resized = System.nanoTime();
        }
        process.write(Arrays.copyOf(buffer, count));
      }
      process.closeInput();
    } catch (IOException | InterruptedException e) {
      // The input stays open, because the client would run a statement that was cut short.
      process.fail("the input can't be read (%s)".formatted(e.getMessage()));
    }
  }

  /** Returns the script's output if it fails. */
  private Optional<String> runScript(String script) throws InterruptedException {
    var output = new ByteArrayOutputStream();
    try (PodProcess process =
        PodProcess.start(
            place,
            List.of("sh", "-s"),
            new PodProcess.Streams(output, output, /* terminal= */ false))) {
      process.write(script.getBytes(StandardCharsets.UTF_8));
      process.closeInput();
      return process.awaitExit() == 0
          ? Optional.empty()
          : Optional.of(output.toString(StandardCharsets.UTF_8).strip());
    }
  }

  private synchronized void cleanUp(Optional<LocalTerminal> terminal) {
    terminal.ifPresent(LocalTerminal::close);
    if (cleanedUp.getAndSet(true)) {
      return;
    }
    try {
      runScript(scripts.abort());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (CliException ignored) {
      // The Pod is gone or unreachable. Its directory is emptied when the container next starts.
    }
  }
}
