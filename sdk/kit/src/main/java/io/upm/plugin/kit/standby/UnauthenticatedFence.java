package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.PropertyFiles;
import io.upm.plugin.kit.backup.ManifestAuthentication;
import io.upm.spi.PluginException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers on the volume whether a claim without a valid MAC still fences this unit. Such a claim
 * may be the only record that a standby was promoted while the unit was stopped: a set without an
 * encryption key writes no MAC, and UPM 0.3.0 wrote none.
 *
 * <p>The fence applies from the time when the unit has a peer whose records it can't authenticate,
 * until it has listed its folder with a key, and has refused no record. The invariant is that no
 * record in the bucket makes it apply again, so a forged claim has no effect on any other volume.
 * The claim only ever makes a unit read-only. It neither promotes one, nor makes one follow.
 */
final class UnauthenticatedFence {
  /** 0.4.0 reads this key too, and needs a time as its value. */
  private static final String KEY = "UNAUTHENTICATED";

  private static final Logger LOG = LoggerFactory.getLogger(UnauthenticatedFence.class);

  private @Nullable Peers peers;

  /** What the volume says about the set's peers. */
  private enum Peers {
    /** The volume was last used by 0.3.0, which recorded nothing about them. */
    UNKNOWN,
    UNAUTHENTICATED,
    AUTHENTICATED_OR_NONE
  }

  /** Must precede the first write of the {@link StandbyStateFile}, which marks a used volume. */
  void load(StandbyUnit unit) {
    if (peers != null) {
      return;
    }
    if (Files.exists(file(unit))) {
      peers =
          PropertyFiles.read(file(unit)).containsKey(KEY)
              ? Peers.UNAUTHENTICATED
              : Peers.AUTHENTICATED_OR_NONE;
    } else if (StandbyStateFile.exists(unit.instance())) {
      peers = Peers.UNKNOWN;
    } else {
      save(Peers.AUTHENTICATED_OR_NONE, unit);
    }
  }

  /** A store's requirement doesn't cover what a volume of 0.3.0 has missed before it was set. */
  boolean applies(StandbyUnit unit) {
    return peers == Peers.UNKNOWN
        || (peers == Peers.UNAUTHENTICATED && !ManifestAuthentication.isRequired(unit.context()));
  }

  /** Observes a listing that has left the unit a source. */
  void observe(OwnFolderWatch.View folder, boolean isPaired, StandbyUnit unit) {
    if (isPaired && !unit.encrypts()) {
      save(Peers.UNAUTHENTICATED, unit);
    } else if (ManifestAuthentication.isRequired(unit.context())
        || (folder.refusal().isEmpty() && !hasSilentPeer(folder, isPaired))) {
      end(unit);
    }
  }

  /** A promoted set's fenced source sends no heartbeat, so nothing shows that it would sign. */
  private static boolean hasSilentPeer(OwnFolderWatch.View folder, boolean isPaired) {
    return isPaired && folder.heartbeats().isEmpty();
  }

  void end(StandbyUnit unit) {
    save(Peers.AUTHENTICATED_OR_NONE, unit);
  }

  /** A full volume must not prevent fencing. */
  private void save(Peers next, StandbyUnit unit) {
    if (peers == next) {
      return;
    }
    peers = next;
    try {
      PropertyFiles.write(
          file(unit),
          next == Peers.UNAUTHENTICATED ? Map.of(KEY, unit.now().toString()) : Map.of());
    } catch (PluginException e) {
      LOG.warn("What is known about the set's standbys is not saved: {}", e.getMessage());
    }
  }

  private static Path file(StandbyUnit unit) {
    return unit.instance().layout().data().resolve("standby-peers.properties");
  }
}
