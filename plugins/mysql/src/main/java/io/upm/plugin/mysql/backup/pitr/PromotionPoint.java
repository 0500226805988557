package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.spi.instance.Instance;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The transactions that a unit had when it stopped following another cluster. Its set's archive
 * continues from there without waiting for a backup, because the old source needs every later log.
 */
public record PromotionPoint(Instance instance) {
  public void write(GtidSet executed) {
    FileWork.run(
        "the promotion can't be recorded", () -> Directories.write(file(), executed.toString()));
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
