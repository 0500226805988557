package io.upm.plugin.postgresql.archive;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.spi.instance.Instance;
import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds out whether unlogged tables have rows, which no server gets through the WAL. It reads the
 * files, so it also works on a stopped server. An instance lists only the databases whose
 * directories have changed since its last call.
 */
public final class UnloggedRows {
  private static final String INIT_FORK = "_init";

  /** A second change within the resolution of the file system's clock would go unnoticed. */
  private static final long SETTLE_MILLIS = 1000;

  private Map<Path, Listing> listings = Map.of();

  /** The initialization forks in a database's directory. */
  private record Listing(long directoryModified, List<File> initForks) {}

  public boolean existIn(Instance instance) {
    Path base = PostgresLayout.of(instance).data().resolve("base");
    return FileWork.get("the data directory can't be read", () -> findInitForks(base)).stream()
        .anyMatch(UnloggedRows::belongsToFilledTable);
  }

  private List<File> findInitForks(Path base) throws IOException {
    var initForks = new ArrayList<File>();
    var settled = new HashMap<Path, Listing>();
    try (DirectoryStream<Path> databases = Files.newDirectoryStream(base, Files::isDirectory)) {
      for (Path database : databases) {
        long modified = database.toFile().lastModified();
        boolean isSettled = System.currentTimeMillis() - modified > SETTLE_MILLIS;
        Listing listing = listings.get(database);
        if (listing == null || listing.directoryModified() != modified) {
          listing = new Listing(modified, listInitForks(database));
        }
        if (isSettled) {
          settled.put(database, listing);
        }
        initForks.addAll(listing.initForks());
      }
    }
    listings = settled;
    return initForks;
  }

  private static List<File> listInitForks(Path database) throws IOException {
    var initForks = new ArrayList<File>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(database, "*" + INIT_FORK)) {
      files.forEach(file -> initForks.add(file.toFile()));
    } catch (NoSuchFileException dropped) {
      return List.of();
    }
    return initForks;
  }

  /**
   * The initialization fork of an index or a sequence has a page, and that of a table has none. The
   * files of a running server come and go, and java.io.File takes a missing one for empty.
   */
  private static boolean belongsToFilledTable(File initFork) {
    String path = initFork.getPath();
    return initFork.length() == 0
        && new File(path.substring(0, path.length() - INIT_FORK.length())).length() > 0;
  }
}
