package io.upm.testkit.engine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Assumptions;

/**
 * A real S3 server on this machine, run from the program in {@code UPM_S3_SERVER}. It is for
 * modules of UPM's own repository, which has the source of the mover that transfers the data.
 */
public final class S3Server implements AutoCloseable {
  public static final String BUCKET = "backups";
  public static final Map<String, String> KEYS =
      Map.of("accessKey", "backups", "secretKey", "a secret of tests");

  private final Path directory;
  private final int port;
  private final Process process;

  public S3Server(Path directory) {
    String program = System.getenv().getOrDefault("UPM_S3_SERVER", "");
    Assumptions.assumeFalse(program.isEmpty(), "UPM_S3_SERVER is not set");
    this.directory = directory;
    try (var socket = new ServerSocket(0)) {
      this.port = socket.getLocalPort();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    this.process = start(program);
    long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
    while (!listens()) {
      if (!process.isAlive() || System.nanoTime() > deadline) {
        close();
        throw new IllegalStateException(
            "the S3 server doesn't listen; see " + directory.resolve("log"));
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
    }
  }

  private boolean listens() {
    try {
      new Socket("127.0.0.1", port).close();
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private Process start(String program) {
    try {
      Files.createDirectories(directory.resolve("store").resolve(BUCKET));
      var builder =
          new ProcessBuilder(
              program,
              "--quiet",
              "--port",
              "0.0.0.0:" + port,
              "posix",
              directory.resolve("store").toString());
      builder
          .environment()
          .putAll(
              Map.of(
                  "ROOT_ACCESS_KEY",
                  KEYS.get("accessKey"),
                  "ROOT_SECRET_KEY",
                  KEYS.get("secretKey")));
      return builder
          .redirectErrorStream(true)
          .redirectOutput(directory.resolve("log").toFile())
          .start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public int port() {
    return port;
  }

  /** Returns the endpoint at which a container reaches the server. */
  public String endpoint(EngineBox box) {
    return "http://%s:%d".formatted(box.gateway(), port);
  }

  /** Returns the file that holds an object at that location. */
  public Path file(String place, String name) {
    return directory.resolve("store").resolve(place.substring("s3://".length())).resolve(name);
  }

  /** Builds the mover, statically linked as in production. */
  static void buildMover(Path program) {
    var builder =
        new ProcessBuilder(List.of("go", "build", "-o", program.toString(), "."))
            .directory(Path.of("../../agent/mover").toAbsolutePath().normalize().toFile())
            .redirectErrorStream(true);
    builder.environment().put("CGO_ENABLED", "0");
    try {
      Process go = builder.start();
      String output = new String(go.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (go.waitFor() != 0) {
        throw new IllegalStateException(output);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    process.destroyForcibly();
    Processes.awaitExit(process);
  }
}
