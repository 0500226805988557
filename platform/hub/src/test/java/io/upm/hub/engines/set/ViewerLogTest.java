package io.upm.hub.engines.set;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.operations.status.LogLine;
import org.junit.jupiter.api.Test;

class ViewerLogTest {
  @Test
  void hidesTheValuesInEachEnginesFormat() {
    String log =
        """
        TIME ERROR:  invalid input syntax for type integer: "a"4711"
        TIME ERROR:  customer 4711 has no credit
        TIME LOG:  customer 4711 has paid
        TIME DEBUG:  balance 4711
        2026-11-22 20:15:04.120 UTC [9] LOG:  4711 from a background worker
        2026-11-22T20:15:04.120Z WARN agent Operations: restore failed: customer 4711 has no credit
        TIME DETAIL:  Failing row contains (4711, null).
        TIME CONTEXT:  COPY t, line 1, column a: 4711
        TIME STATEMENT:  TABLE t LIMIT 4711
        TIME LOG:  duration: 2.1 ms  statement: EXECUTE p(4711)
        TIME LOG:  duration: 2.1 ms  execute S_1: FETCH 4711
        \tthe second line of literal 4711
        4711, 12);
        2026-11-22T20:15:04.120Z 9 [ERROR] [MY-010584] [Repl] Duplicate entry 's 4711' for key 't.PRIMARY'
        2026-11-22T20:15:04.120Z\t   12 Query\tDO 4711
        {"time":"now","unit":"a-0","source":"slow","message":"2026-11-22 20:15:04 4711"}
        2026-11-22 20:15:04 [WARNING] Error during query on (1,a,3306): select 4711
        47:M 29 Dec 2026 02:18:40.827 # argv[1]: 4711
        [2026-11-22T20:15:04,120][WARN ][i.s.s.query] [a-0] [idx][0] took[2ms], source[{"term":4711}]
        [2026-11-22T20:15:04,120][INFO ][o.e.a.b] [a-0] conflict for document [4711]
        {"@timestamp":"2026-11-22T20:15:04Z","message":"4711"}
        2026-11-22T20:15:04.120Z WARN agent Operations: Key (id)=(4711) already exists
        """
            .replace("TIME", "2026-11-22 20:15:04.120 UTC [512] shop@shop");

    assertThat(log.lines().map(LogLine::of).map(ViewerLog::mask))
        .allSatisfy(line -> assertThat(line).doesNotContain("4711").endsWith("<redacted>"));
  }

  @Test
  void keepsMessagesAboutTheServer() {
    String log =
        """
        2026-12-29 02:16:41.792 UTC [582] LOG:  restarted WAL streaming at 0/6000000 on timeline 3
        2026-11-22T20:15:04.120Z 0 [ERROR] [MY-012592] [InnoDB] Operating system error number 28 in a file operation.
        47:S 29 Dec 2026 02:18:40.751 # Error condition on socket for SYNC: Connection refused
        2026-12-29T02:17:21,220 INFO  Partition - [Partition clicks-0 broker=0] Log loaded
        2026-12-29T02:18:42.003Z INFO agent PasswordRotator: the engine now accepts the Secret's passwords
        """;

    assertThat(log.lines().map(LogLine::of).map(ViewerLog::mask)).isEqualTo(log.lines().toList());
  }
}
