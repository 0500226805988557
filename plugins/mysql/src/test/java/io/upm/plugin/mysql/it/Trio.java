package io.upm.plugin.mysql.it;

import static org.awaitility.Awaitility.await;

import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.replication.MysqlReplicationSpec;
import io.upm.testkit.DataSafety;
import io.upm.testkit.engine.LocalImages;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Three semi-synchronous servers, set up from scratch by the plugin's own decisions. */
final class Trio implements AutoCloseable {
  private static final String SECRET = "it's \"ü漢\" \\n #;-- $(x) %s";

  private final String image;
  private final List<MysqlUnit> units = new ArrayList<>();
  private final MysqlReplicationSpec spec;
  private final MysqlLoop loop;
  private final List<String> setUp;

  private Trio(String image) {
    this(image, UnaryOperator.identity());
  }

  private Trio(String image, UnaryOperator<MysqlUnit.Plan> adjust) {
    this.image = image;
    try {
      for (int ordinal = 0; ordinal < 3; ordinal++) {
        units.add(
            MysqlUnit.running(
                adjust
                    .apply(MysqlUnit.Plan.of(image, MysqlEngine.SEMI_SYNC, ordinal))
                    .withAccounts(Map.of(), Map.of("root", "root secret", "replication", SECRET))));
      }
      this.spec = MysqlLoop.spec(MysqlEngine.SEMI_SYNC, units);
      this.loop = new MysqlLoop(spec, SECRET);
      loop.settle();
      this.setUp = List.copyOf(loop.journal());
      a().run("CREATE DATABASE shop");
      a().run("CREATE TABLE shop.orders (id INT PRIMARY KEY, note VARCHAR(40))");
    } catch (RuntimeException | AssertionError e) {
      close();
      throw e;
    }
  }

  /** Returns one trio for each version. Each is created lazily. */
  static Stream<Trio> ofEachVersion() {
    return new LocalImages("mysql").all().stream().map(Trio::new);
  }

  static Stream<Trio> ofOldestUnlessLong() {
    return new LocalImages("mysql").oldestUnlessLong().stream().map(Trio::new);
  }

  static Stream<Trio> ofNewestUnlessLong() {
    return new LocalImages("mysql").newestUnlessLong().stream().map(Trio::new);
  }

  /** Only {@link #b} has enough memory for the performance schema. */
  static Stream<Trio> withOneLargerReplica() {
    return new LocalImages("mysql")
        .oldestUnlessLong().stream()
            .map(image ->
                new Trio(image, plan -> plan.ordinal() == 1 ? plan.withMemory(1024) : plan));
  }

  MysqlUnit a() {
    return units.get(0);
  }

  MysqlUnit b() {
    return units.get(1);
  }

  MysqlUnit c() {
    return units.get(2);
  }

  List<MysqlUnit> units() {
    return units;
  }

  MysqlReplicationSpec spec() {
    return spec;
  }

  MysqlLoop loop() {
    return loop;
  }

  /** Returns the steps that set up replication. */
  List<String> setUp() {
    return setUp;
  }

  void insert(int id) {
    insert(a(), id);
  }

  void insert(MysqlUnit unit, int id) {
    unit.run("INSERT INTO shop.orders VALUES (%d, 'x')".formatted(id));
  }

  void awaitRow(MysqlUnit unit, int id) {
    DataSafety.verify(
        "the server has the committed row",
        () ->
            await()
                .alias("row %d in %s".formatted(id, unit.instance().identity().unit()))
                .until(
                    () -> unit.rows("SELECT id FROM shop.orders WHERE id = " + id),
                    rows -> !rows.isEmpty()));
  }

  @Override
  public String toString() {
    return image;
  }

  @Override
  public void close() {
    units.forEach(MysqlUnit::close);
  }
}
