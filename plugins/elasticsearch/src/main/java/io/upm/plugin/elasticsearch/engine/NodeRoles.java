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
 * shards and no data role, and a voter without the master role would cost its cluster a vote.
 *
 * @param desired the value of {@code node.roles} by the mode and the parameters; empty for all
 *     roles
 */
record NodeRoles(NodeFiles files, String desired) {
  private static final String STARTED = "roles";

  /** In 7.17 and OpenSearch, a shard is at nodes/0/indices/UUID/NUMBER. */
  private static final int SHARD_DEPTH = 5;

  static NodeRoles of(NodeFiles files) {
    return new NodeRoles(
        files,
        ServerSettings.roles(
            files.instance(), ElasticsearchConfig.read(files.instance().layout().config())));
  }

  /** Returns the roles to start with, and records them. */
  String choose() {
    String chosen = obstacle().isPresent() ? started() : desired;
    FlatFile.writeText(files.state(STARTED), chosen);
    return chosen;
  }

  Optional<String> advice() {
    if (started().equals(desired)) {
      return Optional.empty();
    }
    return obstacle()
        .map(
            "The node keeps its previous roles, because %s. Set spec.topology.mode and node.roles back"
                ::formatted)
        .or(() ->
            Optional.of(
                "The node's new roles take effect after a restart: upm restart unitset/"
                    + files.instance().identity().set()));
  }

  private Optional<String> obstacle() {
    if (VolumeState.read(files.instance()).filter(volume -> !volume.isEmpty()).isEmpty()) {
      return Optional.empty();
    }
    String master = files.distribution().masterRole();
    if (removes(master)) {
      return Optional.of("it is master-eligible");
    }
    return removes("data") && (!desired.contains(master) || hasShards())
        ? Optional.of("its volume has index data")
        : Optional.empty();
  }

  private boolean removes(String role) {
    return (started().isEmpty() || started().contains(role))
        && !desired.isEmpty()
        && !desired.contains(role);
  }

  /** Before the first start, there is nothing to keep. */
  private String started() {
    return Files.exists(files.state(STARTED)) ? FlatFile.readText(files.state(STARTED)) : desired;
  }

  private boolean hasShards() {
    try (Stream<Path> paths = Files.walk(files.data(), SHARD_DEPTH)) {
      return paths.anyMatch(path -> path.toString().matches(".*/indices/[^/]+/\\d+"));
    } catch (IOException | UncheckedIOException e) {
      // The server is deleting one.
      return true;
    }
  }
}
