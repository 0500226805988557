package io.upm.plugin.postgresql.archive;

import io.upm.plugin.kit.archive.LogArchiveSettings;
import io.upm.spi.instance.Instance;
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

  private ArchiveSettings() {}

  public static LogArchiveSettings of(Instance instance) {
    return new LogArchiveSettings(NAMES, instance);
  }
}
