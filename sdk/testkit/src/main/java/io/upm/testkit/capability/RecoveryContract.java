package io.upm.testkit.capability;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.records.recovery.RecoveryCodec;
import io.upm.spi.action.RecoveryActions;
import io.upm.spi.capability.Accident;
import io.upm.spi.capability.ExportedDump;
import io.upm.spi.capability.RecoveredData;
import io.upm.spi.capability.TableName;
import io.upm.testkit.engine.TestUnit;
import io.upm.testkit.engine.TestWaits;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The contract of the recovery: it finds an accident, and adds the lost table exactly once. */
final class RecoveryContract {
  private final RecoveryWorkload workload;

  RecoveryContract(RecoveryWorkload workload) {
    this.workload = workload;
  }

  List<CapabilityCheck> checks() {
    return List.of(
        new CapabilityCheck(
            "it overwrites nothing, and a repeated load adds no copy", this::recoversOnce));
  }

  private void recoversOnce(ContractBench bench) throws Exception {
    TestUnit primary = bench.archivingUnit("source");
    List<Integer> inBackup = bench.write(primary);
    String backup = bench.backUp(primary);
    List<Integer> lost = ContractBench.both(inBackup, bench.write(primary));
    workload.dropAndRecreateTable(primary);
    List<Integer> live = bench.write(primary);
    bench.flushLogs(primary);

    boolean isDirect = primary.findAction(RecoveryActions.DOWNLOAD).isPresent();
    var request =
        new HashMap<String, Object>(
            Map.of(
                "unitSet",
                primary.instance().identity().set(),
                "id",
                "c0ffee",
                "database",
                workload.database()));
    if (!isDirect) {
      request.put("table", workload.table().toString());
    }
    step(bench, primary, RecoveryActions.CHECK, request);
    Accident accident =
        findAccident(
            bench, primary, isDirect ? Accident.Kind.DROP_DATABASE : Accident.Kind.DROP_TABLE);
    ExportedDump dump =
        isDirect
            ? download(bench, primary, accident, request)
            : export(bench, backup, accident, request);
    request.putAll(
        Map.of("source", dump.location(), "digest", dump.digest(), "diskBytes", dump.diskBytes()));

    RecoveredData loaded =
        RecoveryCodec.decodeRecovered(step(bench, primary, RecoveryActions.LOAD, request));
    bench.assertRecords("After the load, the live table", primary, live);
    assertRecovered(primary, loaded, lost);
    Collection<String> tables = workload.listTables(primary);

    RecoveredData again =
        RecoveryCodec.decodeRecovered(step(bench, primary, RecoveryActions.LOAD, request));
    assertThat(workload.listTables(primary))
        .as("the tables after a repeated load")
        .containsExactlyInAnyOrderElementsOf(tables);
    assertThat(again.tables()).as("the result of a repeated load").isEqualTo(loaded.tables());

    step(bench, primary, RecoveryActions.DISCARD, request);
    step(bench, primary, RecoveryActions.DISCARD, request);
    if (isDirect) {
      assertThat(Path.of(dump.location())).as("the discarded download").doesNotExist();
    } else {
      assertThat(bench.bucket().files(dump.location())).as("the discarded dump").isEmpty();
    }
    bench.assertRecords("After the recovery, the live table", primary, live);
    assertRecovered(primary, loaded, lost);
  }

  private Accident findAccident(ContractBench bench, TestUnit primary, Accident.Kind kind) {
    Predicate<Accident> isDrop = one -> one.kind() == kind && one.table().equals(workload.table());
    // The archiver may scan a log after it has uploaded it.
    List<Accident> listed =
        TestWaits.untilValue(
            TestWaits.TIMEOUT,
            () ->
                RecoveryCodec.decodeAccidents(
                        step(bench, primary, RecoveryActions.LIST_ACCIDENTS, Map.of()))
                    .accidents(),
            all -> all.stream().anyMatch(isDrop),
            all ->
                "The drop of %s is not among the accidents %s.".formatted(workload.table(), all));
    return listed.stream().filter(isDrop).findFirst().orElseThrow();
  }

  private static ExportedDump download(
      ContractBench bench, TestUnit unit, Accident accident, Map<String, Object> request) {
    var parameters = new HashMap<>(request);
    parameters.putAll(
        Map.of("until", accident.target(), "units", List.of(unit.instance().identity().unit())));
    return dumpOf(step(bench, unit, RecoveryActions.DOWNLOAD, parameters));
  }

  private static ExportedDump export(
      ContractBench bench, String backup, Accident accident, Map<String, Object> request)
      throws Exception {
    TestUnit temporary = bench.emptyUnit("temporary");
    temporary.addSettings(Map.of(RecoveryActions.TEMPORARY_SERVER, "true"));
    bench.restore(temporary, backup, Map.of(LogArchiveContract.UNTIL, accident.target()));
    Map<String, String> values = step(bench, temporary, RecoveryActions.EXPORT, request);
    temporary.stop();
    return dumpOf(values);
  }

  private static ExportedDump dumpOf(Map<String, String> values) {
    return RecoveryCodec.decodeDump(values)
        .orElseThrow(() -> new AssertionError("The export reports no dump: " + values));
  }

  private void assertRecovered(TestUnit primary, RecoveredData data, List<Integer> expected)
      throws Exception {
    boolean hasTables = !workload.table().equals(TableName.NONE);
    assertThat(data.tables()).as("the recovered tables").hasSize(hasTables ? 1 : 0);
    ContractBench.assertRecords(
        "The recovered table",
        expected,
        workload.read(
            primary,
            data.database(),
            hasTables ? data.tables().getFirst().name() : TableName.NONE));
    assertThat(data.rows()).as("the reported number of rows").isEqualTo(expected.size());
  }

  private static Map<String, String> step(
      ContractBench bench, TestUnit unit, String action, Map<String, ?> request) {
    Map<String, String> values = bench.call(unit, action, request).values();
    assertThat(RecoveryCodec.decodeRefusal(values)).as("the refusal of %s", action).isEmpty();
    return values;
  }
}
