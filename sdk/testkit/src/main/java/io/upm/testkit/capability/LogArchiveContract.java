package io.upm.testkit.capability;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.PluginException;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.BackupDescriptor;
import io.upm.spi.action.BackupProfile;
import io.upm.spi.store.ObjectStore;
import io.upm.testkit.engine.TestUnit;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The contract of the log archive: a restore reaches its target exactly, or fails. */
final class LogArchiveContract {
  /** The restore's parameter with the target. */
  static final String UNTIL = "until";

  private LogArchiveContract() {}

  static List<CapabilityCheck> checks() {
    return List.of(
        new CapabilityCheck(
            "times inside the window restore exactly", LogArchiveContract::restoresExactly),
        new CapabilityCheck("a restore across a gap is refused", LogArchiveContract::refusesGap));
  }

  private static void restoresExactly(ContractBench bench) throws Exception {
    TestUnit source = bench.archivingUnit("source");
    List<Integer> inBackup = bench.write(source);
    String backup = bench.backUp(source);
    List<Integer> untilTime = ContractBench.both(inBackup, bench.write(source));
    Instant time = ContractBench.passWholeSecond();
    List<Integer> all = ContractBench.both(untilTime, bench.write(source));
    bench.flushLogs(source);

    String end = "latest";
    if (source.findAction(BackupProfile.FINISH_ACTION).isPresent()) {
      all = ContractBench.both(all, bench.write(source));
      source.stop();
      ActionResult finished = bench.call(source, BackupProfile.FINISH_ACTION, Map.of());
      end = requireNonNull(finished.values().get(BackupProfile.FINAL_POSITION));
    }
    source.stop();

    assertRestores(bench, "at-time", backup, time.toString(), untilTime);
    assertRestores(bench, "at-end", backup, end, all);
  }

  private static void assertRestores(
      ContractBench bench, String set, String backup, String target, List<Integer> expected)
      throws Exception {
    TestUnit copy = bench.unitWithOtherPasswords(set);
    bench.restore(copy, backup, Map.of(UNTIL, target));
    bench.assertRecords("The server that was restored until " + target, copy, expected);
    copy.stop();
  }

  private static void refusesGap(ContractBench bench) throws Exception {
    TestUnit source = bench.archivingUnit("source");
    var records = new ArrayList<>(bench.write(source));
    String backup = bench.backUp(source);
    records.addAll(bench.write(source));
    bench.flushLogs(source);

    ObjectStore store = bench.openBucket(source);
    List<String> before = store.list("");
    records.addAll(bench.write(source));
    bench.flushLogs(source);
    var gap = new ArrayList<>(store.list(""));
    gap.removeAll(before);
    assertThat(gap).as("the objects that a flush has added").isNotEmpty();

    records.addAll(bench.write(source));
    Instant time = ContractBench.passWholeSecond();
    bench.write(source);
    bench.flushLogs(source);
    source.stop();
    gap.forEach(store::remove);

    TestUnit copy = bench.emptyUnit("copy");
    Map<String, String> parameters =
        Map.of(BackupDescriptor.SOURCE, backup, UNTIL, time.toString());
    try {
      bench.call(copy, ContractBench.restoreAction(copy), parameters);
    } catch (PluginException refusal) {
      assertThat(refusal.kind()).as("the kind of %s", refusal).isEqualTo(PluginException.Kind.USER);
      assertThat(copy.isInitialized()).as("the refused restore has left data").isFalse();
      return;
    }
    // The later logs may repeat the missing ones. Otherwise a success hides a loss.
    copy.start();
    bench.assertRecords("The server that was restored across a gap", copy, records);
  }
}
