package io.upm.testkit.capability;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.records.capability.ImportCodec;
import io.upm.records.capability.ImportCodec.Step;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionResult;
import io.upm.spi.capability.ImportStatus.State;
import io.upm.testkit.engine.TestUnit;
import io.upm.testkit.engine.TestWaits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The contract of the import: clients can never write to both servers, and nothing is lost. */
final class ImportContract {
  /** It allows for a busy machine. */
  private static final int MAX_PAUSE_SECONDS = 30;

  private final ImportWorkload workload;

  ImportContract(ImportWorkload workload) {
    this.workload = workload;
  }

  List<CapabilityCheck> checks() {
    return List.of(
        new CapabilityCheck("there are never two writers, and no record is lost", this::cutsOver),
        new CapabilityCheck("an abort leaves the source unchanged", this::aborts));
  }

  private void cutsOver(ContractBench bench) throws Exception {
    Calls calls = prepare(bench);
    List<Integer> earlier = bench.write(calls.source());
    calls.startAndAwaitCopy();
    try (var writer = HandoverWriter.start(bench, calls.source(), calls.target())) {
      calls.run(Step.CUTOVER);
      writer.assertHandedOver(earlier);
    }
    bench.assertRefusesWrites("After the cutover, the source", calls.source());

    List<Integer> imported = List.copyOf(workload.read(calls.target()));
    try {
      calls.run(Step.CUTOVER);
    } catch (PluginException e) {
      // A target that has cleaned up may no longer know the import.
      assertThat(e.kind()).as("the kind of %s", e).isEqualTo(PluginException.Kind.USER);
    }
    bench.assertRecords(
        "After a repeated cutover, the target",
        calls.target(),
        ContractBench.both(imported, bench.write(calls.target())));
    bench.assertRefusesWrites("After a repeated cutover, the source", calls.source());
  }

  private void aborts(ContractBench bench) throws Exception {
    Calls calls = prepare(bench);
    TestUnit source = calls.source();
    var records = new ArrayList<>(bench.write(source));
    Object before = workload.describeSource(source);
    calls.startAndAwaitCopy();
    records.addAll(bench.write(source));
    bench.assertRefusesWrites("During the import, the target", calls.target());

    calls.run(Step.ABORT);
    assertThat(workload.describeSource(source)).as("the source after an abort").isEqualTo(before);
    calls.run(Step.ABORT);
    records.addAll(bench.write(source));
    bench.assertRecords("After the abort, the source", source, records);
    // Data that were left on the target would prevent a new import.
    calls.assertCanStart();
  }

  private Calls prepare(ContractBench bench) throws Exception {
    TestUnit source = bench.runningUnit("source");
    TestUnit target = bench.emptyUnit("target");
    target.start();
    var parameters =
        new HashMap<String, Object>(
            Map.of(
                "id",
                "contract",
                "host",
                source.box().address(),
                "port",
                source.port(),
                "tls",
                "disable",
                "maxPauseSeconds",
                MAX_PAUSE_SECONDS));
    parameters.putAll(workload.prepareImport(source, target));
    return new Calls(bench, source, target, parameters);
  }

  /** The calls of one import. */
  private record Calls(
      ContractBench bench, TestUnit source, TestUnit target, Map<String, Object> parameters) {
    ActionResult run(Step step) {
      return bench.call(target, step.action(), parameters);
    }

    void assertCanStart() {
      ActionResult check = run(Step.CHECK);
      assertThat(ImportCodec.decodeFindings(check.message(), check.values()).blockers())
          .as("what prevents the import")
          .isEmpty();
    }

    void startAndAwaitCopy() {
      assertCanStart();
      run(Step.START);
      TestWaits.until(
          () ->
              ImportCodec.decodeState(run(Step.STATUS).values())
                  .equals(Optional.of(State.FOLLOWING)),
          () -> "The import doesn't follow its source: " + run(Step.STATUS).message());
    }
  }
}
