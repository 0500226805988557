package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.mysql.MysqlEngine;
import io.upm.spi.PluginException;
import io.upm.testkit.engine.LocalImages;
import io.upm.testkit.engine.S3Server;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Recovers into replicated sets, whose primary is killed during the load. */
@Tag("side-by-side")
class MysqlReplicatedRecoveryIT {
  @TempDir Path directory;

  @ParameterizedTest
  @MethodSource("io.upm.plugin.mysql.it.Trio#ofOldestUnlessLong")
  void aNewSourceStartsAnUnpublishedLoadAgain(Trio trio) {
    try (var store = new S3Server(directory)) {
      var rentals = new MysqlRentalsDatabase(trio.a());
      rentals.create();
      var original = rentals.fingerprint();
      var recovery = MysqlRecoveryCalls.export(trio.a(), store, "rentals", "rental");
      rentals.dropRental();
      loadAndKill(recovery, trio.a(), () -> !trio.a().rows("SHOW TRIGGERS FROM rentals").isEmpty());
      trio.loop().kills(_ -> {});

      finishOnNewPrimary(recovery, List.of(trio.b(), trio.c()), trio.loop()::turnOrRetry, original);
    }
  }

  @Test
  void aGroupsNewPrimaryFinishesAPublishedLoad() {
    var units = new ArrayList<MysqlUnit>();
    try (var store = new S3Server(directory)) {
      for (int ordinal = 0; ordinal < 3; ordinal++) {
        units.add(
            MysqlUnit.running(
                MysqlUnit.Plan.of(
                    new LocalImages("mysql").all().getFirst(),
                    MysqlEngine.GROUP_REPLICATION,
                    ordinal)));
      }
      var loop = new GroupLoop(units, "repl secret");
      loop.settle();
      var rentals = new MysqlRentalsDatabase(units.getFirst());
      rentals.create();
      var original = rentals.fingerprint();
      var recovery = MysqlRecoveryCalls.export(rentals.unit(), store, "rentals");
      rentals.run("DROP DATABASE rentals");
      loadAndKill(recovery, rentals.unit(), () -> rentals.has("rental"));

      finishOnNewPrimary(recovery, units.subList(1, 3), loop::turnOrRetry, original);
    } finally {
      units.forEach(MysqlUnit::close);
    }
  }

  @ParameterizedTest
  @MethodSource("io.upm.plugin.mysql.it.Trio#ofOldestUnlessLong")
  void recoveredEventsStayDisabledIfTheSourceFailsBeforeItHasReportedThem(Trio trio) {
    try (var store = new S3Server(directory)) {
      trio.loop().use(new MysqlAgents(trio.units()));
      trio.a().run("CREATE EVENT shop.purge ON SCHEDULE EVERY 1 DAY DO DO 1");
      await()
          .until(() -> {
            trio.loop().turnOrRetry();
            return trio.loop().memory().facts().containsKey("events");
          });
      MysqlRecoveryCalls discarded = loadDatabaseWithEvent("discarded", trio.a(), store);
      loadDatabaseWithEvent("loaded", trio.a(), store);
      trio.a().kill();

      MysqlUnit source = awaitWritable(List.of(trio.b(), trio.c()), trio.loop()::turnOrRetry);
      discarded.discard(source);
      String states =
          await()
              .until(
                  () -> {
                    trio.loop().turnOrRetry();
                    return source.value(
                        "SELECT GROUP_CONCAT(event_schema, ' ', status ORDER BY event_schema) FROM information_schema.events");
                  },
                  all -> !all.contains("SIDE_DISABLED"));

      assertThat(states).isEqualTo("discarded DISABLED,loaded DISABLED,shop ENABLED");
    }
  }

  private static MysqlRecoveryCalls loadDatabaseWithEvent(
      String database, MysqlUnit source, S3Server store) {
    source.run("CREATE DATABASE " + database);
    source.run("CREATE TABLE %s.t (id INT PRIMARY KEY)".formatted(database));
    source.run("CREATE EVENT %s.purge ON SCHEDULE EVERY 1 DAY DO DO 1".formatted(database));
    var recovery = MysqlRecoveryCalls.export(source, store, database);
    source.run("DROP DATABASE " + database);
    recovery.load(source, () -> false);
    return recovery;
  }

  private static MysqlUnit awaitWritable(List<MysqlUnit> survivors, Runnable reconcile) {
    return await()
        .until(
            () -> {
              reconcile.run();
              return survivors.stream()
                  .filter(unit -> unit.value("SELECT @@read_only").equals("0"))
                  .findFirst();
            },
            Optional::isPresent)
        .orElseThrow();
  }

  private static void loadAndKill(
      MysqlRecoveryCalls recovery, MysqlUnit primary, BooleanSupplier isDue) {
    var killed = new AtomicBoolean();
    assertThatThrownBy(() ->
            recovery.load(
                primary,
                () -> {
                  if (!killed.get() && isDue.getAsBoolean()) {
                    killed.set(true);
                    primary.kill();
                  }
                  return false;
                }))
        .isInstanceOf(PluginException.class)
        .hasMessageContaining("doesn't answer");
  }

  private static void finishOnNewPrimary(
      MysqlRecoveryCalls recovery,
      List<MysqlUnit> survivors,
      Runnable reconcile,
      List<Map<String, String>> original) {
    MysqlUnit primary = awaitWritable(survivors, reconcile);

    assertThat(recovery.recover(primary).notes()).isEmpty();
    // The survivors must apply a restore point too.
    String before = primary.value("SELECT @@gtid_executed");
    MysqlRecoveryCalls.createRestorePoint("recovered", primary);
    assertThat(primary.value("SELECT @@gtid_executed")).isNotEqualTo(before);

    String executed = primary.value("SELECT @@gtid_executed");
    for (MysqlUnit unit : survivors) {
      await()
          .until(() ->
              unit.value("SELECT GTID_SUBSET('%s', @@gtid_executed)".formatted(executed))
                  .equals("1"));
      assertThat(new MysqlRentalsDatabase(unit).fingerprint()).isEqualTo(original);
    }
  }
}
