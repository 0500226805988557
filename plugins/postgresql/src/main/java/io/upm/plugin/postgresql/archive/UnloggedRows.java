package io.upm.plugin.postgresql.archive;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.records.standby.StandbyCodec;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Instance;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps a primary from handing its database over through the WAL archive while unlogged tables have
 * rows. It reads the files, so it also works on a stopped server.
 */
public final class UnloggedRows {
  private static final String KIND = "unlogged-rows";
  private static final String INIT_FORK = "_init";

  private UnloggedRows() {}

  /**
   * Returns why the handover must wait, or empty if there are no rows or the user gives them up.
   */
  public static Optional<String> obstacle(Instance instance) {
    Path base = PostgresLayout.of(instance).data().resolve("base");
    if (StandbyCodec.omits(instance.settings(), KIND)
        || !FileWork.get("the data directory can't be read", () -> existIn(base))) {
      return Optional.empty();
    }
    return Optional.of(
        ("Unlogged tables have rows, which the other set would lack. Run ALTER TABLE … SET LOGGED or TRUNCATE for them."
                + " To go on without these rows, run: kubectl annotate unitset %s -n %s upm.io/omit=%s")
            .formatted(instance.identity().set(), instance.identity().namespace(), KIND));
  }

  /**
   * @throws PluginException of kind USER if there is an {@link #obstacle}
   */
  public static void requireNoneOrOmitted(Instance instance) {
    obstacle(instance)
        .ifPresent(message -> {
          throw PluginException.user(message);
        });
  }

  /** The files of a running server come and go, and java.io.File takes a missing one for empty. */
  private static boolean existIn(Path base) throws IOException {
    try (Stream<Path> databases = Files.list(base)) {
      return databases
          .flatMap(folder ->
              Stream.of(Objects.requireNonNullElse(folder.toFile().listFiles(), new File[0])))
          .anyMatch(UnloggedRows::isInitForkOfFilledTable);
    }
  }

  /** The initialization fork of an index or a sequence has a page, and that of a table has none. */
  private static boolean isInitForkOfFilledTable(File file) {
    String path = file.getPath();
    return path.endsWith(INIT_FORK)
        && file.length() == 0
        && new File(path.substring(0, path.length() - INIT_FORK.length())).length() > 0;
  }
}
