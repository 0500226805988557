package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.spi.instance.Instance;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * The transactions that a unit had when it stopped following another cluster. Its set's archive
 * continues from there without waiting for a backup, because the old source needs every later log.
 */
public record PromotionPoint(Instance instance) {
  /** The position key that marks the archive of a detached standby. */
  static final String DETACHED = "detached";

  public void write(GtidSet executed, boolean isDetached) {
    FileWork.run(
        "the promotion can't be recorded",
        () -> {
          if (isDetached) {
            Directories.write(detachedMarker(), "");
          } else {
            Files.deleteIfExists(detachedMarker());
          }
          Directories.write(file(), executed.toString());
        });
  }

  boolean isDetached() {
    return Files.exists(detachedMarker());
  }

  /** Whether a head was left by data that this set had before, as in a drill. */
  boolean supersedes(ArchivedBackup head, GtidSet executed) {
    return (!executed.contains(head.gtids()) || head.position(DETACHED).isEmpty() == isDetached())
        && FileWork.get("the promotion can't be read", () -> Files.getLastModifiedTime(file()))
            .toInstant()
            .isAfter(Instant.parse(head.manifest().ended()));
  }

  private Path detachedMarker() {
    return file().resolveSibling("promoted.detached");
  }

  Optional<GtidSet> read() {
    return Optional.of(file())
        .filter(Files::exists)
        .map(file ->
            GtidSet.parse(
                FileWork.get("the promotion can't be read", () -> Files.readString(file))));
  }

  /** It is replaced together with the logs that it is about. */
  private Path file() {
    return MysqlDataLayout.of(instance).relayLogs().resolve("promoted.gtids");
  }
}
