package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.topology.Decision;
import io.upm.testkit.DataSafety;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** The source of three real servers freezes while clients write, and comes back later. */
@ParameterizedClass(name = "{0}")
@MethodSource("io.upm.plugin.mysql.it.Trio#ofNewestUnlessLong")
final class MysqlFailoverIT {
  private final Trio trio;

  /** The rows whose commit the server acknowledged. */
  private final Set<Integer> acknowledged = new ConcurrentSkipListSet<>();

  private volatile boolean writing = true;

  MysqlFailoverIT(Trio trio) {
    this.trio = trio;
  }

  @Test
  void nothingAcknowledgedIsLostWhenAFrozenSourceIsReplacedAndThaws() throws Exception {
    trio.loop().kills(name -> unit(name).kill());
    Thread writer = Thread.ofVirtual().start(() -> write(trio.a(), 1));
    await().until(() -> acknowledged.size() > 20);
    // A server that was recently the source has this setting.
    trio.c().run("SET GLOBAL rpl_semi_sync_source_enabled = 1");
    await().until(() -> isApplierWaiting(trio.c()));

    trio.a().box().signal("STOP");
    awaitSource("db-1", "db-2");
    MysqlUnit next = unit(trio.loop().memory().source().orElseThrow());
    int before = acknowledged.size();
    trio.insert(next, 100_000);
    DataSafety.assertNoWriteLost("The new source", acknowledged, ids(next));
    DataSafety.assertNoWriteLost("The new source", List.of(100_000), ids(next));

    trio.a().box().signal("CONT");
    await().until(() -> trio.a().probe().alive());
    trio.loop().use(new MysqlAgents(trio.units()));
    DataSafety.verify(
        "the old source is fenced after it thaws",
        () -> await().until(trio.loop()::turnOrRetry, Decision.Call.class::isInstance));
    writing = false;
    writer.join();

    // One write in flight may still be acknowledged: a replica may have received it before the
    // freeze, and then the new source has it too.
    DataSafety.verify(
        "the old source acknowledges no writes after the failover",
        () ->
            assertThat(acknowledged)
                .as("acknowledged by the former source")
                .hasSizeBetween(before, before + 1));
    assertThat(trio.loop().journal()).contains("kill db-0", "cut-log db-0");
    trio.loop().settle();
    DataSafety.assertNoWriteLost("The new source", acknowledged, ids(next));
    DataSafety.verify(
        "the old source has the same rows as the new source",
        () ->
            assertThat(ids(trio.a()))
                .as("what it has without being filled anew")
                .isEqualTo(ids(next)));
    aKilledSourceIsReplacedAtOnce(next);
  }

  private void aKilledSourceIsReplacedAtOnce(MysqlUnit source) throws InterruptedException {
    acknowledged.clear();
    writing = true;
    Thread writer = Thread.ofVirtual().start(() -> write(source, 200_000));
    await().until(() -> acknowledged.size() > 20);
    source.kill();
    writer.join();

    List<MysqlUnit> others = trio.units().stream().filter(unit -> unit != source).toList();
    awaitSource(
        others.stream().map(unit -> unit.instance().identity().unit()).toArray(String[]::new));
    trio.loop().settle();

    for (MysqlUnit unit : trio.units()) {
      Set<Integer> found = ids(unit);
      DataSafety.assertNoWriteLost(unit.instance().identity().unit(), acknowledged, found);
      assertThat(found).isEqualTo(ids(source));
    }
    assertThat(trio.loop().journal()).noneMatch(entry -> entry.startsWith("clone"));
  }

  private void awaitSource(String... names) {
    await()
        .until(() -> {
          trio.loop().turnOrRetry();
          return trio.loop().memory().source().filter(List.of(names)::contains).isPresent()
              && !isReadOnly(unit(trio.loop().memory().source().orElseThrow()));
        });
    // Wait until the other servers replicate from the new source.
    await()
        .until(
            trio.loop()::turnOrRetry,
            last -> last instanceof Decision.WaitFor || last instanceof Decision.Nothing);
  }

  private static boolean isApplierWaiting(MysqlUnit replica) {
    return replica
        .rows("SHOW GLOBAL STATUS LIKE 'Rpl_semi_sync_source_wait_sessions'")
        .getFirst()
        .containsValue("1");
  }

  private static boolean isReadOnly(MysqlUnit unit) {
    return unit.value("SELECT @@global.super_read_only").equals("1");
  }

  private MysqlUnit unit(String name) {
    return trio.units().stream()
        .filter(unit -> unit.instance().identity().unit().equals(name))
        .findFirst()
        .orElseThrow();
  }

  /** Inserts one row after another until the connection breaks. */
  private void write(MysqlUnit unit, int first) {
    try (MysqlSession session = unit.admin()) {
      for (int id = first; writing; id++) {
        session.within(MysqlUnit.PATIENCE);
        session.run("INSERT INTO shop.orders VALUES (?, 'x')", id);
        acknowledged.add(id);
      }
    } catch (SQLException e) {
      // The write in flight is not acknowledged.
    }
  }

  private static Set<Integer> ids(MysqlUnit unit) {
    return unit.rows("SELECT id FROM shop.orders").stream()
        .map(row -> Integer.valueOf(row.getOrDefault("id", "")))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
