package io.upm.agent.scrape;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the usage of the volumes with a timeout, because a volume whose storage has failed may
 * hang.
 */
public final class VolumeScraper {
  private static final Logger LOG = LoggerFactory.getLogger(VolumeScraper.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final Supplier<Map<String, Path>> volumes;
  private final SharedCall<List<VolumeUsage>> call =
      new SharedCall<>("volumes", this::readUsage, TIMEOUT);

  /**
   * @param volumes mount points by name
   */
  public VolumeScraper(Supplier<Map<String, Path>> volumes) {
    this.volumes = volumes;
  }

  /** Returns the usage of all volumes, sorted by name, or an empty list if one does not respond. */
  public List<VolumeUsage> scrape() {
    try {
      return call.get();
    } catch (TimeoutException | ExecutionException e) {
      LOG.debug("volumes: {}", e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return List.of();
  }

  private List<VolumeUsage> readUsage() throws IOException {
    var uses = new ArrayList<VolumeUsage>();
    for (Map.Entry<String, Path> volume : new TreeMap<>(volumes.get()).entrySet()) {
      // Files.getFileStore would parse the mount table each time.
      File mount = volume.getValue().toFile();
      long usable = mount.getUsableSpace();
      long total = mount.getTotalSpace();
      if (usable == 0 || total == 0) {
        // Only this call distinguishes a full volume from an error.
        FileStore store = Files.getFileStore(volume.getValue());
        usable = store.getUsableSpace();
        total = store.getTotalSpace();
      }
      uses.add(new VolumeUsage(volume.getKey(), total, usable));
    }
    return uses;
  }
}
