package io.upm.runtime.validation;

import io.upm.api.UnitSet;
import java.util.List;
import java.util.Optional;

/**
 * What may stand in a UnitSet and does nothing, though it does elsewhere: one sentence each, with
 * what to do instead. Told when it is applied, and in its status.
 */
public final class SetNotes {
  /** Where official images look for scripts when their own entrypoint makes a database. */
  private static final String SCRIPTS = "/docker-entrypoint-initdb.d";

  private SetNotes() {}

  public static List<String> of(UnitSet set) {
    return scripts(set).stream().toList();
  }

  private static Optional<String> scripts(UnitSet set) {
    return set.getSpec().extraVolume().stream()
        .map(extra -> String.valueOf(extra.volumeMountPath()))
        .filter(path -> path.equals(SCRIPTS) || path.startsWith(SCRIPTS + "/"))
        .findFirst()
        .map(path ->
            ("nothing runs what is in %s: declare databases and users as objects (Database,"
                    + " DatabaseUser), and run other scripts with a client")
                .formatted(path));
  }
}
