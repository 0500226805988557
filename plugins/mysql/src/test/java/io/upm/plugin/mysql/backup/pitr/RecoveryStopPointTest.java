package io.upm.plugin.mysql.backup.pitr;

import static io.upm.plugin.mysql.backup.MysqlBackups.A;
import static io.upm.plugin.mysql.backup.MysqlBackups.minute;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.mysql.binlog.GtidSetBuilder;
import io.upm.plugin.mysql.client.GtidSet;
import java.util.List;
import java.util.stream.Collectors;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

class RecoveryStopPointTest {
  private static final GtidSet THERE = GtidSet.parse(A + ":1-3");

  @Test
  void aTimeEndsBeforeTheFirstThatCameLater() {
    var cut = new RecoveryStopPoint(new BinlogRecoveryTarget.Time(minute(5)), THERE);

    assertThat(cut.test(at(3, 9))).as("it is there already").isTrue();
    assertThat(cut.test(at(4, 4))).isTrue();
    assertThat(cut.test(at(5, 5))).isTrue();
    assertThat(cut.test(at(6, 6))).isFalse();

    assertThat(cut.included()).hasToString(A + ":4-5");
    assertThat(cut.ended()).isTrue();
  }

  @Test
  void aTransactionIsTheLastOne() {
    var cut =
        new RecoveryStopPoint(new BinlogRecoveryTarget.Transaction(GtidSet.parse(A + ":5")), THERE);

    assertThat(cut.test(at(4, 4))).isTrue();
    assertThat(cut.test(at(5, 5))).isTrue();
    assertThat(cut.test(at(6, 5))).isFalse();

    assertThat(cut.included()).hasToString(A + ":4-5");
    assertThat(cut.ended()).isTrue();
  }

  @Test
  void aFileThatHoldsNothingLaterIsWantedAsAWhole() {
    var cut = new RecoveryStopPoint(new BinlogRecoveryTarget.Time(minute(5)), THERE);

    assertThat(cut.test(at(4, 4))).isTrue();

    assertThat(cut.ended()).isFalse();
  }

  @Property
  void whatIsCollectedOneByOneIsTheSet(
      @ForAll @Size(max = 40) List<@IntRange(min = 1, max = 30) Integer> numbers) {
    var gtids = new GtidSetBuilder();
    numbers.forEach(number -> gtids.add(A + ":" + number));

    assertThat(gtids.toSet())
        .isEqualTo(
            GtidSet.parse(
                numbers.stream().map(number -> A + ":" + number).collect(Collectors.joining(","))));
  }

  private static CommittedTransaction at(int number, int minutes) {
    return new CommittedTransaction(A + ":" + number, minute(minutes));
  }
}
