package io.upm.plugin.mysql.assumption;

import static org.awaitility.Awaitility.await;

import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.it.MysqlUnit;
import io.upm.spi.topology.Endpoint;
import io.upm.testkit.DataSafety;
import io.upm.testkit.engine.LocalImages;
import java.util.stream.Stream;

/**
 * A source and its replica.
 *
 * @param server the writable source
 * @param replica the read-only replica
 */
record Pair(MysqlUnit server, MysqlUnit replica) implements AutoCloseable {
  /** Returns one pair for each version. Each is created lazily. */
  static Stream<Pair> ofEachVersion() {
    return new LocalImages("mysql").all().stream().map(Pair::of);
  }

  private static Pair of(String image) {
    MysqlUnit server = MysqlUnit.running(MysqlUnit.Plan.of(image, MysqlEngine.ASYNC, 0));
    try {
      var pair =
          new Pair(server, MysqlUnit.running(MysqlUnit.Plan.of(image, MysqlEngine.ASYNC, 1)));
      pair.open();
      server.run("CREATE DATABASE assumed");
      Endpoint source = server.endpoint();
      pair.replica.run(
          ("CHANGE REPLICATION SOURCE TO SOURCE_HOST = '%s', SOURCE_PORT = %d, SOURCE_USER ="
                  + " 'replication', SOURCE_PASSWORD = 'repl secret', SOURCE_AUTO_POSITION = 1,"
                  + " GET_SOURCE_PUBLIC_KEY = 1, SOURCE_CONNECT_RETRY = 1")
              .formatted(source.host(), source.port()));
      pair.replica.run("START REPLICA");
      return pair;
    } catch (RuntimeException | AssertionError e) {
      server.close();
      throw e;
    }
  }

  void open() {
    server.run("SET GLOBAL read_only = OFF");
  }

  /** Waits until the replica has applied all transactions of the source. */
  void catchUp() {
    String all = server.value("SELECT @@GLOBAL.gtid_executed");
    DataSafety.verify(
        "the replica has every committed transaction",
        () ->
            await("the replica has everything")
                .until(
                    () ->
                        replica.value(
                            "SELECT GTID_SUBSET('%s', @@GLOBAL.gtid_executed) AS all_there"
                                .formatted(all)),
                    "1"::equals));
  }

  @Override
  public void close() {
    replica.close();
    server.close();
  }

  @Override
  public String toString() {
    return server.toString();
  }
}
