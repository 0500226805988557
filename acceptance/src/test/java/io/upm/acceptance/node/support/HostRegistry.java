package io.upm.acceptance.node.support;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Assumptions;

/**
 * The OCI registry on this machine that {@code upm plugin try} also starts. The nodes and their
 * Pods can reach it. All tests share it, and it is removed with the nodes. Runtimes that {@code
 * ./upm up} installed pull plugins from it without TLS.
 */
public final class HostRegistry {
  private static final Path FOLDER = Path.of("..", "hack", "upm").toAbsolutePath().normalize();
  private static final Duration LIMIT = Duration.ofMinutes(3);

  private HostRegistry() {}

  /**
   * Starts the registry, unless it is running.
   *
   * @param host this machine's address in the nodes' network
   * @return the registry's host and port
   */
  public static String start(String host) {
    List<String> command = List.of("./registry", "start", host);
    Programs.Result result = Programs.run(FOLDER, LIMIT, command);
    Assumptions.assumeFalse(
        result.output().contains("no node of ./upm up"), "the cluster is not one of hack/cluster");
    // The address is the last line, after any progress messages.
    return result.orFail(command).output().lines().toList().getLast();
  }
}
