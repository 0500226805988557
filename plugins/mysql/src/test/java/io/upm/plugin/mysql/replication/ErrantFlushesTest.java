package io.upm.plugin.mysql.replication;

import static io.upm.plugin.mysql.replication.MysqlModel.gtids;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.replication.ErrantFlushes.ScanState;
import io.upm.spi.topology.Decision.Nothing;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The events are what SHOW BINLOG EVENTS returns in 8.0.33. */
final class ErrantFlushesTest extends DecideScene {
  private static final ScanState BEGIN =
      new ScanState("binlog.000002", 4, GtidSet.EMPTY, GtidSet.EMPTY);

  private static Map<String, String> event(int place, String type, String info) {
    return Map.of("event_type", type, "end_log_pos", String.valueOf(100 + place), "info", info);
  }

  private static List<Map<String, String>> transaction(long number, String... statements) {
    return IntStream.rangeClosed(0, statements.length)
        .mapToObj(place ->
            place == 0
                ? event(
                    0,
                    "Gtid",
                    "SET @@SESSION.GTID_NEXT= '%s'".formatted(gtids("b", number, number)))
                : event(place, "Query", statements[place - 1]))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "FLUSH PRIVILEGES",
        "flush  status",
        "use `a``b`; flush tables",
        "/* a tool */ FLUSH HOSTS",
        "FLUSH\nOPTIMIZER_COSTS"
      })
  void knowsWhatOnlyFlushes(String statement) {
    assertThat(BEGIN.advance(transaction(7, statement)).found()).isEqualTo(gtids("b", 7, 7));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE TABLE flush (a INT)",
        "use `flush `; DROP TABLE t",
        "/*!50000 DROP TABLE t */ FLUSH STATUS",
        "XA COMMIT X'78',X'',1",
        "FLUSHED"
      })
  void takesNothingElseForOne(String statement) {
    assertThat(BEGIN.advance(transaction(7, statement)).found().isEmpty()).isTrue();
  }

  @Test
  void aTransactionThatBeginsOtherwiseIsNone() {
    assertThat(BEGIN.advance(transaction(7, "BEGIN", "FLUSH STATUS")).found().isEmpty()).isTrue();
  }

  @Test
  void goesOnInTheMiddleOfATransaction() {
    var events = transaction(7, "FLUSH STATUS");

    ScanState half = BEGIN.advance(events.subList(0, 1));

    assertThat(half.position()).isEqualTo(100);
    assertThat(half.advance(events.subList(1, 2)).found()).isEqualTo(gtids("b", 7, 7));
  }

  @Test
  void theSourceGetsThemUnderTheSameNames() {
    running("rpl_semi_sync").flushed = gtids("b", 1, 2);

    decides(MysqlSteps.COMMIT_EMPTY_TRANSACTIONS, "a");
    assertThat(model.settle(ROUNDS)).isInstanceOf(Nothing.class);

    assertThat(model.server("a").executed.contains(gtids("b", 1, 2))).isTrue();
  }

  /** The empty transactions would wait for replicas too, and block the replicas' rebuild. */
  @Test
  void theSourceGetsNoneWhileNobodyAcknowledgesItsCommits() {
    running("rpl_semi_sync").flushed = gtids("b", 1, 2);
    for (String name : List.of("b", "c")) {
      model.server(name).restart();
      model.server(name).has(gtids(name, 7, 7)).source = null;
    }

    assertThat(next().toString()).doesNotContain(MysqlSteps.COMMIT_EMPTY_TRANSACTIONS);
  }
}
