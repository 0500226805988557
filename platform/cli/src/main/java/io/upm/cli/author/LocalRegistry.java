package io.upm.cli.author;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * A local OCI registry for plugin development, on the node that {@code ./upm up} created. The
 * script {@code upm} of a checkout names the program that starts and stops it. It is also removed
 * with the node.
 */
final class LocalRegistry {
  private static final String VARIABLE = "UPM_LOCAL_REGISTRY";

  private final Optional<String> program;
  private final String host;

  private LocalRegistry(Optional<String> program, String host) {
    this.program = program;
    this.host = host;
  }

  /** Returns the registry on the host of the client's API server. */
  static LocalRegistry forCluster(KubernetesClient client) {
    return new LocalRegistry(
        Optional.ofNullable(System.getenv(VARIABLE)).filter(text -> !text.isEmpty()),
        client.getMasterUrl().getHost());
  }

  /**
   * Starts the registry unless it is running.
   *
   * @return its host and port
   * @throws CliException if no local registry is available
   */
  String start() throws IOException, InterruptedException {
    return run(
        "start",
        program.orElseThrow(() ->
            new CliException(
                ExitCodes.FAILURE,
                "the plugin needs a registry. Only the script upm of a checkout can start"
                    + " one, and only for a node that ./upm up created. Specify your own:"
                    + " --registry registry.example.com/upm")));
  }

  /** Stops the registry if there is one. */
  void stop() throws IOException, InterruptedException {
    if (program.isPresent()) {
      run("stop", program.get());
    }
  }

  private String run(String verb, String command) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(command, verb, host)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new CliException(
          ExitCodes.FAILURE,
          "no local registry is available for this cluster. Specify one that the"
              + " cluster and this machine can reach: --registry registry.example.com/upm,"
              + " with --plain-http if it has no TLS");
    }
    return output.strip();
  }
}
