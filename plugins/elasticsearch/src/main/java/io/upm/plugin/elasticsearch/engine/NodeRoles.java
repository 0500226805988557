package io.upm.plugin.elasticsearch.engine;

import io.upm.plugin.elasticsearch.config.ElasticsearchConfig;
import io.upm.plugin.elasticsearch.config.FlatFile;
import io.upm.plugin.elasticsearch.config.NodeFiles;
import io.upm.plugin.elasticsearch.config.ServerSettings;
import io.upm.plugin.elasticsearch.config.VolumeState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps a node from starting without a role that its volume needs. The server refuses to start with
 * shards but without a data role, and a voter without the master role would cost its cluster a
 * vote.
 *
 * @param desired the value of {@code node.roles} that follows from the mode and the parameters;
 *     empty for all roles
 */
record NodeRoles(NodeFiles files, String desired) {
  private static final String STARTED_ROLES_FILE = "roles";

  /** In 7.17 and OpenSearch, a shard is at nodes/0/indices/UUID/NUMBER. */
  private static final int SHARD_DEPTH = 5;

  static NodeRoles of(NodeFiles files) {
    return new NodeRoles(
        files,
        ServerSettings.roles(
            files.instance(), ElasticsearchConfig.read(files.instance().layout().config())));
  }

  /** Returns the roles to start with, and records them. */
  String chooseForStart() {
    String chosen = changeBlocker().isPresent() ? startedRoles() : desired;
    FlatFile.writeText(files.state(STARTED_ROLES_FILE), chosen);
    return chosen;
  }

  Optional<String> advice() {
    if (startedRoles().equals(desired)) {
      return Optional.empty();
    }
    return changeBlocker()
        .map(
            "The node keeps its previous roles, because %s. Set spec.topology.mode and node.roles back"
                ::formatted)
        .or(() ->
            Optional.of(
                "The node's new roles take effect after a restart: upm restart unitset/"
                    + files.instance().identity().set()));
  }

  private Optional<String> changeBlocker() {
    if (VolumeState.read(files.instance()).filter(volume -> !volume.isEmpty()).isEmpty()) {
      return Optional.empty();
    }
    String master = files.distribution().masterRole();
    if (removesRole(master)) {
      return Optional.of("it is master-eligible");
    }
    return removesRole("data") && (!desired.contains(master) || hasShards())
        ? Optional.of("its volume has index data")
        : Optional.empty();
  }

  private boolean removesRole(String role) {
    return (startedRoles().isEmpty() || startedRoles().contains(role))
        && !desired.isEmpty()
        && !desired.contains(role);
  }

  /** Returns the roles of the last start, or the desired ones before the first start. */
  private String startedRoles() {
    return Files.exists(files.state(STARTED_ROLES_FILE))
        ? FlatFile.readText(files.state(STARTED_ROLES_FILE))
        : desired;
  }

  private boolean hasShards() {
    try (Stream<Path> paths = Files.walk(files.data(), SHARD_DEPTH)) {
      return paths.anyMatch(path -> path.toString().matches(".*/indices/[^/]+/\\d+"));
    } catch (IOException | UncheckedIOException e) {
      // The walk fails if the server deletes a shard meanwhile. Assuming that shards remain is
      // safe.
      return true;
    }
  }
}
