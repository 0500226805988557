package io.upm.plugin.proxysql.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RulePlanTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
/* app */ select a from t;              | true  | true  | false
SELECT a FROM t FOR  UPDATE             | true  | false | false
SELECT GET_LOCK ('a', 1)                | false | false | false
SELECT LAST_INSERT_ID()                 | false | false | true
SELECT count(*) FROM t WHERE a IN (1)   | true  | true  | false
SELECT (SELECT max(a) FROM t) + (1)     | true  | true  | false
SELECT next_invoice()                   | false | true  | false
SELECT account(1)                       | false | true  | false
SELECT shop.count(1)                    | false | true  | false
SELECT `max` (1)                        | false | true  | false
SELECT écount(1)                        | false | true  | false
SELECT charge/* it */(1)                | false | true  | false
SELECT 1; UPDATE t SET a = a + 1        | false | false | false
/*!INSERT INTO t */ SELECT 1            | false | false | false
SHOW TABLES                             | true  | false | false
INSERT INTO t SELECT last_insert_id( )  | false | false | true
""")
  void classifiesStatements(
      String sql, boolean repeatable, boolean forReplicas, boolean needsInsertId) {
    assertThat(
            Stream.of(RulePlan.REPEATABLE, RulePlan.REPLICA_READ, RulePlan.NEEDS_INSERT_ID)
                .map(rule -> Pattern.compile(rule, Pattern.CASE_INSENSITIVE).matcher(sql).find()))
        .containsExactly(repeatable, forReplicas, needsInsertId);
  }
}
