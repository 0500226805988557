package io.upm.hub;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** The result of another program's tests. Its output is also shown as it arrives. */
record TestProgram(int exitCode, String output) {
  static TestProgram run(ProcessBuilder command, Duration timeout)
      throws IOException, InterruptedException {
    Process process = command.redirectErrorStream(true).start();
    var output =
        CompletableFuture.supplyAsync(
            () ->
                process
                    .inputReader()
                    .lines()
                    .peek(System.out::println)
                    .collect(Collectors.joining("\n")),
            Thread::startVirtualThread);
    try {
      if (!process.waitFor(timeout.toSeconds(), TimeUnit.SECONDS)) {
        throw new AssertionError("%s didn't end within %s.".formatted(command.command(), timeout));
      }
      return new TestProgram(process.exitValue(), output.join());
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }
}
