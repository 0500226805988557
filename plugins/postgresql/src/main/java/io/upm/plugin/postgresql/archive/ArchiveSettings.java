package io.upm.plugin.postgresql.archive;

import io.upm.plugin.kit.archive.LogArchiveSettings;
import io.upm.spi.action.RecoveryActions;
import io.upm.spi.instance.Instance;
import java.util.HashMap;
import java.util.Map;

/** The variables that turn on WAL archiving. */
public final class ArchiveSettings {

  public static final String DESTINATION = "WAL_DESTINATION";

  /** The variable for each parameter of a BackupStore. */
  public static final Map<String, String> NAMES =
      Map.of(
          "destination",
          DESTINATION,
          "endpoint",
          "WAL_ENDPOINT",
          "region",
          "WAL_REGION",
          "compression",
          "WAL_COMPRESSION",
          "encryption",
          "WAL_ENCRYPTION",
          "secretMount",
          "WAL_SECRET_MOUNT");

  /** Only sets that were created by UPM 0.3.0 or later have this variable. */
  private static final String DEFAULTS_VERSION = "WAL_DEFAULTS_VERSION";

  private ArchiveSettings() {}

  /** Returns {@link #NAMES} with the variable that marks a new set. */
  public static Map<String, String> namesOfNewSets() {
    var names = new HashMap<>(NAMES);
    names.put("defaultsVersion", DEFAULTS_VERSION);
    return names;
  }

  /**
   * Returns the default of {@code archive_timeout}. That of a new set leaves time for the upload
   * within an RPO of one minute.
   */
  public static String defaultTimeout(Instance instance) {
    return instance.settings().containsKey(DEFAULTS_VERSION) ? "50s" : "60s";
  }

  /** A temporary server archives nothing, whatever variables it has inherited. */
  public static LogArchiveSettings of(Instance instance) {
    return new LogArchiveSettings(
        NAMES, RecoveryActions.isTemporary(instance) ? withoutArchive(instance) : instance);
  }

  private static Instance withoutArchive(Instance instance) {
    var settings = new HashMap<>(instance.settings());
    settings.keySet().removeAll(NAMES.values());
    return new Instance(
        instance.identity(),
        instance.version(),
        instance.mode(),
        instance.limits(),
        instance.layout(),
        settings,
        instance.ports(),
        instance.peers());
  }
}
