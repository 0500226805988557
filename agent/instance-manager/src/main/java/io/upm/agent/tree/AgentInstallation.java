package io.upm.agent.tree;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The installed copy of the agent that this process runs from. The launcher and the protocol call
 * it a tree.
 *
 * @param home its directory
 * @param root directory of the first installation, under which later ones are placed
 * @param id its id; empty for the first one
 * @param refused ids of installations whose agent failed to start serving
 */
public record AgentInstallation(Path home, Path root, String id, List<String> refused) {
  public AgentInstallation {
    refused = List.copyOf(refused);
  }

  /** Reads the launcher's variables. Returns empty if the launcher does not support upgrades. */
  public static Optional<AgentInstallation> from(Map<String, String> environment) {
    String home = environment.get("UPM_HOME");
    String root = environment.get("UPM_TREES");
    if (home == null || root == null) {
      return Optional.empty();
    }
    List<String> refused =
        Stream.of(environment.getOrDefault("UPM_TREES_REFUSED", "").split(","))
            .filter(id -> !id.isEmpty())
            .toList();
    return Optional.of(
        new AgentInstallation(
            Path.of(home), Path.of(root), environment.getOrDefault("UPM_TREE", ""), refused));
  }
}
