package io.upm.plugin.kit.volume;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.spi.PluginException;
import io.upm.spi.capability.SnapshotCapability;
import io.upm.spi.instance.Instance;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;

/**
 * The files of a volume that was created from a snapshot, until a restore takes the data from them.
 * A restore changes them in place, so one that is interrupted can't be repeated with them.
 */
public record SnapshotCopy(Instance instance) {
  private static final String POSITION = "snapshot-position";

  /** Stores values on a volume, so that the restore of its next snapshot gets them. */
  public static void recordPosition(Instance instance, Map<String, String> values) {
    var properties = new Properties();
    properties.putAll(values);
    FileWork.run(
        "The snapshot's position can't be stored",
        () -> {
          var text = new StringWriter();
          properties.store(text, null);
          synchronized (SnapshotCopy.class) {
            Directories.write(instance.layout().data().resolve(POSITION), text.toString());
          }
        });
  }

  /** Returns what was recorded before the snapshot. It is empty for one that a Clone has taken. */
  public Map<String, String> position() {
    var saved = new Properties();
    Path file = folder().resolve(POSITION);
    if (Files.exists(file)) {
      FileWork.run(
          "The snapshot's position can't be read",
          () -> saved.load(new StringReader(Files.readString(file))));
    }
    return saved.stringPropertyNames().stream()
        .collect(Collectors.toMap(name -> name, saved::getProperty));
  }

  /** Returns where the copy has a file or a folder of the data volume, if it still has it. */
  public Optional<Path> find(Path onVolume) {
    return Optional.of(folder().resolve(instance.layout().data().relativize(onVolume)))
        .filter(Files::exists);
  }

  /**
   * Like {@link #find}.
   *
   * @throws PluginException of kind USER if the copy lacks it
   */
  public Path require(Path onVolume) {
    return find(onVolume)
        .orElseThrow(() ->
            PluginException.user(
                "The volume has no data from a snapshot. An interrupted restore may have used them up. Delete the UnitSet with its volumes, and restore again."));
  }

  /** Deletes what the restore has not taken. */
  public void discard() {
    FileWork.run("The snapshot's files can't be deleted", () -> Directories.delete(folder()));
  }

  private Path folder() {
    return instance.layout().data().resolve(SnapshotCapability.COPY);
  }
}
