package io.upm.runtime.validation;

import io.upm.api.UnitSet;
import java.util.List;
import java.util.Optional;

/**
 * Warns about UnitSet settings that work with other tools but have no effect in UPM, and says what
 * to do instead. The warnings are shown at admission and in the set's status.
 */
public final class IgnoredSettings {
  /**
   * The entrypoints of official images run the scripts in this directory when they initialize a
   * database.
   */
  private static final String INIT_SCRIPTS_PATH = "/docker-entrypoint-initdb.d";

  private IgnoredSettings() {}

  public static List<String> of(UnitSet set) {
    return initScriptsWarning(set).stream().toList();
  }

  private static Optional<String> initScriptsWarning(UnitSet set) {
    return set.getSpec().extraVolume().stream()
        .map(extra -> String.valueOf(extra.volumeMountPath()))
        .filter(path -> path.equals(INIT_SCRIPTS_PATH) || path.startsWith(INIT_SCRIPTS_PATH + "/"))
        .findFirst()
        .map(path ->
            ("UPM doesn't run the scripts in %s: declare databases and users as objects"
                    + " (Database, DatabaseUser), and run other scripts with a client")
                .formatted(path));
  }
}
