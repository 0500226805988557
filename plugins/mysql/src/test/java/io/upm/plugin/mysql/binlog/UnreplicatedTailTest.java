package io.upm.plugin.mysql.binlog;

import static io.upm.plugin.mysql.binlog.LogBytes.change;
import static io.upm.plugin.mysql.binlog.LogBytes.event;
import static io.upm.plugin.mysql.binlog.LogBytes.gtid;
import static io.upm.plugin.mysql.binlog.LogBytes.log;
import static io.upm.plugin.mysql.binlog.LogBytes.rows;
import static io.upm.plugin.mysql.binlog.LogBytes.statement;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.mysql.client.GtidSet;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnreplicatedTailTest {
  private static final String A = "3e11fa47-71ca-11e1-9e33-c80aa9429562";
  private static final GtidSet KNOWN = GtidSet.parse(A + ":1-2");

  @Test
  void itBeginsWithTheFirstTransactionThatIsNotKnown() throws IOException {
    byte[] before = log(rows(A, 1), rows(A, 2));

    UnreplicatedTail tail =
        tail(log(rows(A, 1), rows(A, 2), rows(A, 3), change(A, 4, "late", "CREATE SCHEMA late")))
            .orElseThrow();

    assertThat(tail.at()).isEqualTo(before.length);
    assertThat(tail.begin()).isEqualTo(log().length);
    assertThat(tail.transactions()).isEqualTo(GtidSet.parse(A + ":3-4"));
    assertThat(tail.databases()).containsExactly("late");
  }

  @Test
  void whereAllIsKnownThereIsNone() throws IOException {
    assertThat(tail(log(rows(A, 1), rows(A, 2)))).isEmpty();
    assertThat(tail(log())).isEmpty();
  }

  /** Otherwise the unreplicated transactions are not the tail of the log. */
  @Test
  void nothingThatIsKnownMayComeLater() {
    assertThatThrownBy(() -> tail(log(rows(A, 7), rows(A, 2))))
        .hasMessage("the new source lacks %1$s:7 but has the later %1$s:2".formatted(A));
  }

  @Test
  void anEncryptedLogIsRefused() {
    assertThatThrownBy(() -> tail(new byte[] {(byte) 0xfd, 'b', 'i', 'n'}))
        .hasMessage("it is not a binary log, or it is encrypted");
  }

  @ParameterizedTest
  @ValueSource(longs = {0, -9223372036854775805L})
  void aNumberThatNoServerGivesIsRefused(long number) {
    assertThatThrownBy(() -> tail(log(rows(A, 1), rows(A, number))))
        .hasMessage("it holds the invalid GTID %s:%d".formatted(A, number));
  }

  /** Only changes that happen entirely in InnoDB are accepted. */
  @ParameterizedTest
  @ValueSource(
      strings = {"COMMIT", "XA END X'78',X'',1", "INSERT INTO t VALUES (1)", "DROP TABLE `x`"})
  void statementsWithoutATransactionOfInnodbAreRefused(String text) {
    assertThatThrownBy(() -> tail(log(gtid(A, 3), statement("shop", text, false))))
        .hasMessageStartingWith("it holds a change outside InnoDB");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/*!50003 CREATE DATABASE late */",
        "CREATE DATABASE IF NOT EXISTS late",
        "CREATE DATABASE /*!32312 IF NOT EXISTS*/ late",
        "CREATE PROCEDURE p() CREATE DATABASE late",
        "ALTER TABLE t DISCARD TABLESPACE"
      })
  void whatMayMakeFilesInAnotherWayIsRefused(String text) {
    assertThatThrownBy(() -> tail(log(change(A, 3, "shop", text))))
        .hasMessage("it holds a statement that may create or remove files");
  }

  /** The event types are XA PREPARE, a user variable, an anonymous GTID and a tagged GTID. */
  @ParameterizedTest
  @ValueSource(ints = {38, 14, 34, 42})
  void eventsThatAreNotKnownToBeTakenBackAreRefused(int type) {
    assertThatThrownBy(() -> tail(log(gtid(A, 3), event(type, 0, new byte[60]))))
        .isInstanceOf(IOException.class)
        .hasMessageStartingWith("it holds ");
  }

  /** Replicated transactions are never truncated, however corrupt the rest of the file is. */
  @Property
  void aSpoiltEndCostsNothingBeforeIt(
      @ForAll @IntRange(max = 700) int end,
      @ForAll @Size(3) List<@IntRange(max = 255) Integer> junk) {
    byte[] before = log(rows(A, 1), rows(A, 2));
    byte[] whole = log(rows(A, 1), rows(A, 2), rows(A, 3), change(A, 4, "x", "CREATE TABLE y"));
    byte[] cut = Arrays.copyOf(whole, Math.min(before.length + end, whole.length));
    for (int at = 0; at < junk.size() && cut.length > before.length; at++) {
      int place = before.length + (at * 37 + end) % (cut.length - before.length);
      cut[place] = junk.get(at).byteValue();
    }
    try {
      tail(cut)
          .ifPresent(tail -> assertThat(tail.at()).isGreaterThanOrEqualTo((long) before.length));
    } catch (IOException e) {
      assertThat(e).isNotNull();
    }
  }

  private static Optional<UnreplicatedTail> tail(byte[] log) throws IOException {
    return UnreplicatedTail.of(new ByteArrayInputStream(log), KNOWN);
  }
}
