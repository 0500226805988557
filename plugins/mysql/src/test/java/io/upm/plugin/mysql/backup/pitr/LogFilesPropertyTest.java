package io.upm.plugin.mysql.backup.pitr;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.mysql.client.GtidSet;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

class LogFilesPropertyTest {
  private static final String SERVER = "3e11fa47-71ca-11e1-9e33-c80aa9429562";

  /** {@code sizes} has the number of transactions in each file. The first files are purged. */
  @Property
  void whatIsNeededHoldsAllThatIsMissingAndNothingElse(
      @ForAll @Size(min = 1, max = 12) List<@IntRange(max = 3) Integer> sizes,
      @ForAll @IntRange(max = 5) int purged,
      @ForAll @IntRange(max = 40) int archived) {
    var all = new ArrayList<BinlogFile>();
    int sum = 0;
    for (int at = 0; at < sizes.size(); at++) {
      all.add(new BinlogFile("binlog." + at, 1, upTo(sum)));
      sum += sizes.get(at);
    }
    // The last file's own transactions are not in any file's Previous_gtids.
    int reached = sum - sizes.getLast();
    int known = Math.min(archived, reached);
    List<BinlogFile> left = all.subList(Math.min(purged, all.size() - 1), all.size());
    BinlogSelection files = BinlogSelection.of(left, left.getFirst().previous());
    if (!upTo(known).contains(left.getFirst().previous())) {
      assertThatThrownBy(() -> files.filesAfter(upTo(known)))
          .hasMessageContaining("which is not archived: use a unit that still has them, or take a")
          .hasMessageContaining(left.getFirst().previous().minus(upTo(known)).toString());
      return;
    }

    List<BinlogFile> needed = files.filesAfter(upTo(known));

    GtidSet held = GtidSet.EMPTY;
    for (BinlogFile file : needed) {
      GtidSet of = of(file, all);
      assertThat(upTo(known).contains(of)).isFalse();
      held = held.plus(of);
    }
    assertThat(held.plus(upTo(known))).isEqualTo(upTo(reached)).isEqualTo(files.reached());
  }

  @Test
  void nothingIsNeededOfAServerThatJustBegan() {
    assertThat(justBegun(GtidSet.EMPTY).filesAfter(upTo(3))).isEmpty();
  }

  /**
   * The first file of a clone has no Previous_gtids, because the cloned transactions were never
   * logged.
   */
  @Test
  void whatAServerGotWithACopyIsInNoFile() {
    assertThat(justBegun(upTo(5)).continuesFrom(upTo(3))).isFalse();
    assertThatThrownBy(() -> justBegun(upTo(5)).filesAfter(upTo(3)))
        .hasMessageStartingWith("this unit's binary logs lack " + SERVER + ":4-5, which");
    assertThat(justBegun(upTo(5)).filesAfter(upTo(5))).isEmpty();
    assertThat(justBegun(upTo(5)).reached()).isEqualTo(upTo(5));
  }

  private static BinlogSelection justBegun(GtidSet purged) {
    return BinlogSelection.of(List.of(new BinlogFile("binlog.000001", 1, GtidSet.EMPTY)), purged);
  }

  private static GtidSet of(BinlogFile file, List<BinlogFile> all) {
    return all.get(all.indexOf(file) + 1).previous().minus(file.previous());
  }

  private static GtidSet upTo(int number) {
    return number == 0 ? GtidSet.EMPTY : GtidSet.parse(SERVER + ":1-" + number);
  }
}
