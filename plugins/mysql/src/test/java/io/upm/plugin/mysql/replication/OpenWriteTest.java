package io.upm.plugin.mysql.replication;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OpenWriteTest {
  @Test
  void findsOnlyTransactionsThatHaveWritten() {
    String status =
        """
        History list length 3
        LIST OF TRANSACTIONS FOR EACH SESSION:
        ---TRANSACTION 4215, not started
        0 lock struct(s), heap size 1128, 0 row lock(s)
        ---TRANSACTION 1830, ACTIVE 9 sec
        2 lock struct(s), heap size 1128, 1 row lock(s)
        MySQL thread id 11, OS thread handle 1, query id 5 localhost app
        ---TRANSACTION 1829, ACTIVE (PREPARED) 7 sec recovered trx
        1 lock struct(s), heap size 1128, 0 row lock(s), undo log entries 1
        ---TRANSACTION 1828, ACTIVE 2 sec rollback
        mysql tables in use 1, locked 1
        ROLLING BACK 2 lock struct(s), heap size 1128, 1 row lock(s), undo log entries 40
        MySQL thread id 12, OS thread handle 2, query id 6 localhost app
        """;

    assertThat(OpenWrite.parse(status))
        .containsExactly(new OpenWrite("0", 7), new OpenWrite("12", 2));
  }

  @Test
  void doesNotTakeATruncatedListForAnEmptyOne() {
    assertThat(OpenWrite.parse("History list length 3\n... truncated...\n"))
        .anyMatch(OpenWrite::isDetached);
  }
}
