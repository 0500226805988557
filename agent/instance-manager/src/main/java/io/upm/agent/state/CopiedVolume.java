package io.upm.agent.state;

import io.upm.host.document.InstanceDocuments;
import io.upm.spi.capability.SnapshotCapability;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Empties a volume that was created from another unit's snapshot, before anything reads it. The
 * agent would otherwise act as that unit, and start a server that joins its cluster.
 *
 * <p>All files move into the folder {@link SnapshotCapability#COPY}, from which a restore takes the
 * data. A marker then names the snapshot, so that this happens once. A snapshot of this volume has
 * that marker too, but another UID.
 */
public record CopiedVolume(Path root) {
  private static final String MARKER = ".upm-origin";

  /** The last two belong to file systems. */
  private static final Set<String> STAYING =
      Set.of(SnapshotCapability.COPY, MARKER, "lost+found", ".snapshot");

  /**
   * Returns where the other unit's plugin archives are, until the agent has taken what it needs.
   */
  public Path plugins() {
    return root.resolve(SnapshotCapability.COPY).resolve(".upm-plugins");
  }

  /** Does nothing if the volume is this unit's already. It can be repeated after a crash. */
  public void setAside(String snapshotUid) throws IOException {
    Path marker = root.resolve(MARKER);
    if (Files.exists(marker) && Files.readString(marker).equals(snapshotUid)) {
      return;
    }
    Path copy = Files.createDirectories(root.resolve(SnapshotCapability.COPY));
    try (Stream<Path> entries = Files.list(root)) {
      for (Path entry : entries.toList()) {
        String name = entry.getFileName().toString();
        if (name.equals(InstanceDocuments.STATE_DIRECTORY)) {
          Path plugins = new StateDirectory(root).plugins();
          if (Files.isDirectory(plugins, LinkOption.NOFOLLOW_LINKS) && Files.notExists(plugins())) {
            Files.move(plugins, plugins(), StandardCopyOption.ATOMIC_MOVE);
          }
          // It has the other unit's passwords.
          FileTrees.delete(entry);
        } else if (!STAYING.contains(name)) {
          Files.move(entry, copy.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        }
      }
    }
    DurableFile.write(marker, snapshotUid);
  }
}
