package io.upm.cli.author;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * A registry beside the node that {@code ./upm up} made, for plugins that are being written. A
 * checkout of UPM names the program that starts and stops it; it goes with the node as well.
 */
final class LocalRegistry {
  private static final String VARIABLE = "UPM_LOCAL_REGISTRY";

  private final Optional<String> program;
  private final String host;

  private LocalRegistry(Optional<String> program, String host) {
    this.program = program;
    this.host = host;
  }

  /** That of the node whose API server the client asks. */
  static LocalRegistry beside(KubernetesClient client) {
    return new LocalRegistry(
        Optional.ofNullable(System.getenv(VARIABLE)).filter(text -> !text.isEmpty()),
        client.getMasterUrl().getHost());
  }

  /**
   * Starts it, unless it runs.
   *
   * @return host and port
   * @throws CliException when this machine has none
   */
  String start() throws IOException, InterruptedException {
    return run(
        "start",
        program.orElseThrow(() ->
            new CliException(
                ExitCodes.TROUBLE,
                "a plugin comes from a registry, and only the script upm of a checkout can start"
                    + " one, for a node that ./upm up made; name yours: --registry"
                    + " registry.example.com/upm")));
  }

  /** Stops it if it is there. */
  void stop() throws IOException, InterruptedException {
    if (program.isPresent()) {
      run("stop", program.get());
    }
  }

  private String run(String what, String command) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(command, what, host)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new CliException(
          ExitCodes.TROUBLE,
          "there is no registry for that cluster; name one that it and this machine reach:"
              + " --registry registry.example.com/upm, with --plain-http if it has no TLS");
    }
    return said.strip();
  }
}
