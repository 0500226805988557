package io.upm.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes kubeconfig files for tests. */
public final class Kubeconfigs {
  private Kubeconfigs() {}

  /** Writes a kubeconfig whose only context, {@code one}, has an API server that is unreachable. */
  public static Path unreachable(Path folder) throws IOException {
    return Files.writeString(
        folder.resolve("kubeconfig"),
        """
        apiVersion: v1
        kind: Config
        current-context: one
        contexts: [{name: one, context: {cluster: c, user: u}}]
        clusters: [{name: c, cluster: {server: "http://127.0.0.1:1"}}]
        users: [{name: u, user: {}}]
        """);
  }
}
