package io.upm.agent.state;

import io.upm.host.document.InstanceDocument;
import io.upm.host.document.InstanceDocuments;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The agent's own directory on the data volume.
 *
 * @param data mount point of the data volume
 */
public record StateDirectory(Path data) {
  private static final String DEFAULT_VOLUME_NAME = "data";

  /**
   * Finds the data volume of an instance. The plugin knows which volume that is, but is itself
   * stored on it. So this picks the volume that an agent used before, or else the one named {@code
   * data}, or else the only one.
   *
   * @throws IllegalArgumentException if none of these exists
   */
  public static StateDirectory of(InstanceDocument document) {
    Map<String, String> mounts = document.mounts();
    return mounts.values().stream()
        .map(mount -> new StateDirectory(Path.of(mount)))
        .filter(state -> Files.isDirectory(state.root()))
        .findFirst()
        .or(() ->
            Optional.ofNullable(mounts.get(DEFAULT_VOLUME_NAME))
                .or(() -> only(mounts))
                .map(Path::of)
                .map(StateDirectory::new))
        .orElseThrow(() ->
            new IllegalArgumentException(
                "cannot determine the data volume among %s; set UPM_DATA_DIR"
                    .formatted(mounts.keySet())));
  }

  private static Optional<String> only(Map<String, String> mounts) {
    return mounts.size() == 1 ? mounts.values().stream().findFirst() : Optional.empty();
  }

  /**
   * Creates the directory.
   *
   * @throws UnusableVolumeException if this process cannot write to it
   */
  public void create() throws UnusableVolumeException {
    try {
      Files.createDirectories(root());
      if (!Files.isWritable(root())) {
        throw new AccessDeniedException(root().toString());
      }
    } catch (IOException e) {
      throw new UnusableVolumeException(data, e);
    }
  }

  public Path root() {
    return data.resolve(InstanceDocuments.STATE_DIRECTORY);
  }

  /** The last accepted instance document. */
  public Path document() {
    return root().resolve("instance.json");
  }

  /** The stored plugin archives. */
  public Path plugins() {
    return root().resolve("plugins");
  }

  /** The plugin version that is on probation, and the one to return to. */
  public Path probation() {
    return root().resolve("plugin-probation");
  }

  /** The unpacked plugins, by digest. */
  public Path expanded() {
    return root().resolve("expanded");
  }

  /** The states of operations. */
  public Path operations() {
    return root().resolve("operations");
  }

  /** The read position of each log file. */
  public Path logCheckpoints() {
    return root().resolve("logs");
  }

  /** The passwords that the engine accepts. */
  public Path accounts() {
    return root().resolve("accounts");
  }

  /** The engine's initial passwords, if its plugin cannot rotate them. */
  public Path initialSecret() {
    return root().resolve("first-secret");
  }

  /** Configurations, each in a directory named after its digest. */
  public Path configs() {
    return root().resolve("config");
  }

  /** The digest of the last configuration that the engine ran with on this data. */
  public Path verifiedConfig() {
    return root().resolve("config.served");
  }

  /** The engine version that has accepted the active configuration. */
  public Path configVersion() {
    return root().resolve("config.version");
  }

  /** The symbolic link to the active configuration. */
  public Path activeConfig() {
    return data.resolve(InstanceDocuments.CONFIG_DIRECTORY);
  }
}
