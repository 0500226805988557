package io.upm.acceptance.node.support;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A server process on this machine that the nodes and their Pods can reach. Each has its own port,
 * because tests run in parallel.
 */
public final class HostProgram implements AutoCloseable {
  private final Process process;

  private HostProgram(Process process) {
    this.process = process;
  }

  public static int freePort(String host) throws IOException {
    try (var socket = new ServerSocket(0, 1, InetAddress.getByName(host))) {
      return socket.getLocalPort();
    }
  }

  /**
   * Starts the program, and returns once it listens.
   *
   * @param log the file for its output
   */
  public static HostProgram start(ProcessBuilder builder, String host, int port, Path log)
      throws IOException {
    Process process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    await(builder.command().getFirst())
        .atMost(Duration.ofSeconds(30))
        .failFast(
            "it ended",
            () -> {
              if (!process.isAlive()) {
                throw new AssertionError(Files.readString(log));
              }
            })
        .ignoreExceptionsInstanceOf(IOException.class)
        .until(() -> {
          new Socket(host, port).close();
          return true;
        });
    return new HostProgram(process);
  }

  long pid() {
    return process.pid();
  }

  @Override
  public void close() {
    process.destroyForcibly();
    process.onExit().join();
  }
}
