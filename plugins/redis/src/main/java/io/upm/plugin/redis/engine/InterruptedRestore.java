package io.upm.plugin.redis.engine;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.redis.RedisDataLayout;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;

/**
 * Finishes a restore that crashed before its data was moved into place. Plugin versions without
 * {@code DataExchange} left no marker, but renamed the restored directory before moving the old
 * data aside. That name is still used, because such a version would otherwise start an empty server
 * after a rollback.
 */
public final class InterruptedRestore {
  private InterruptedRestore() {}

  /** Moves the restored data into place if there is no other data. */
  static void finish(RedisDataLayout layout) {
    // Check this first. A swap in progress has written its marker by then, and finish() waits for
    // it.
    boolean missing = !Files.exists(layout.server());
    layout.exchange().finish();
    if (missing) {
      finishLegacy(layout);
    }
  }

  private static void finishLegacy(RedisDataLayout layout) {
    if (!Files.exists(layout.server()) && Files.isDirectory(layout.restored())) {
      FileWork.run(
          "the restored data can't be moved into place",
          () -> {
            Files.move(layout.restored(), layout.server(), StandardCopyOption.ATOMIC_MOVE);
            Directories.flush(layout.server().resolveSibling(""));
          });
    }
  }

  /**
   * Runs before another restore. A restored directory that is left after that was never used, and
   * wastes disk space.
   */
  public static void cleanUp(RedisDataLayout layout) {
    finishLegacy(layout);
    FileWork.run(
        "the files of an earlier restore can't be deleted",
        () -> Directories.delete(layout.restored()));
  }
}
