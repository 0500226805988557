package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.backup.LogicalBackup;
import io.upm.plugin.mysql.backup.MysqlRestore;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoreLocation;
import io.upm.testkit.engine.LocalImages;
import io.upm.testkit.engine.S3Server;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests backups and restores of a real server when the connection to a real object store breaks, or
 * the volume fills up.
 */
class InterruptedBackupIT {
  private static final int VOLUME_MIB = 1024;
  private static final int MEMORY_MIB = 2048;

  /** Each row has 1 KiB of binary data, which takes twice the space in a dump. */
  private static final int ROWS = 24 << 10;

  private static final long MIDDLE = 20 << 20;
  private static final String SUM = "SELECT CONCAT(COUNT(*), ' ', SUM(CRC32(b))) FROM shop.t";

  @TempDir private static Path directory;

  private MysqlUnit unit;
  private FaultyLink way;
  private Instant now = Instant.parse("2026-11-22T10:00:00Z");

  @Test
  void saysWhyTouchesNothingAndLeavesNothing() throws IOException {
    var plan =
        MysqlUnit.Plan.of(new LocalImages("mysql").all().getFirst(), MysqlEngine.STANDALONE, 0)
            .withMemory(MEMORY_MIB)
            .withVolume(VOLUME_MIB)
            .withParameters(Map.of("innodb_redo_log_capacity", "32M"));
    try (var server = new S3Server(directory);
        FaultyLink only = new FaultyLink(server.port());
        MysqlUnit made = MysqlUnit.running(plan)) {
      unit = made;
      way = only;
      fill();
      String sum = unit.value(SUM);

      backUpWithoutAnEnd();
      String backup = backUp().values().get("backup");
      assertThat(store().unfinished("")).as("a day later").isEmpty();

      unit.stop();
      way.after(MIDDLE, way::end);
      fails(PluginException.Kind.TRANSIENT, "the store can't be reached", () -> restore(backup));
      way.repair();
      way.after(MIDDLE, this::fillVolume);
      fails(PluginException.Kind.USER, "the data volume is full", () -> restore(backup));
      Files.delete(ballast());
      unit.start();
      assertThat(unit.value(SUM)).isEqualTo(sum);
    }
  }

  private void fill() {
    unit.run("CREATE DATABASE shop");
    unit.run("CREATE TABLE shop.t (n INT PRIMARY KEY AUTO_INCREMENT, b BLOB)");
    unit.run(
        "INSERT INTO shop.t (b) SELECT RANDOM_BYTES(1024)"
            + " FROM information_schema.columns a, information_schema.columns b LIMIT "
            + ROWS);
  }

  private void backUpWithoutAnEnd() {
    way.after(MIDDLE, way::end);
    fails(PluginException.Kind.TRANSIENT, "the store can't be reached", this::backUp);
    way.repair();
    assertThat(store().list("")).isEmpty();
    assertThat(store().unfinished("")).as("nobody could abort it").hasSize(1);
    assertThat(unit.rows("SHOW PROCESSLIST"))
        .noneMatch(row -> String.valueOf(row.get("info")).contains("SQL_NO_CACHE"));
    now = now.plus(Duration.ofDays(2));
  }

  private void fails(PluginException.Kind kind, String says, Runnable what) {
    PluginException failure = catchThrowableOfType(PluginException.class, what::run);
    assertThat(failure).hasMessageContaining(says);
    assertThat(failure.kind()).isEqualTo(kind);
    try (var content = Files.list(unit.data())) {
      assertThat(content).noneMatch(path -> path.getFileName().toString().startsWith("."));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void fillVolume() {
    try (var file = Files.newOutputStream(ballast())) {
      byte[] piece = new byte[1 << 20];
      while (true) {
        file.write(piece);
      }
    } catch (IOException e) {
      assertThat(e).hasMessageContaining("No space left on device");
    }
  }

  private Path ballast() {
    return unit.data().resolve("ballast");
  }

  private ActionResult backUp() {
    return new LogicalBackup(InstantSource.fixed(now))
        .run(
            new LogicalBackup.Parameters(
                "s3://backups/", way.endpoint(unit.box()), null, "none", null, null, null, null),
            context());
  }

  private ActionResult restore(String place) {
    return new MysqlRestore(InstantSource.fixed(now))
        .run(
            new MysqlRestore.Parameters(place, way.endpoint(unit.box()), null, "true", null),
            context());
  }

  private ActionContext context() {
    return new BackupContext(unit, BackupContext.KEY);
  }

  private ObjectStore store() {
    return context()
        .store(
            new StoreLocation(
                way.endpoint(unit.box()),
                "us-east-1",
                S3Server.BUCKET,
                "",
                S3Server.KEYS.get("accessKey"),
                Password.of(S3Server.KEYS.get("secretKey"))));
  }
}
