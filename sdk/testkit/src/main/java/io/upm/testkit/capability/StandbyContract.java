package io.upm.testkit.capability;

import io.upm.records.standby.PrimaryClaim;
import io.upm.records.standby.RuntimePoll;
import io.upm.records.standby.StandbyCodec;
import io.upm.records.standby.StandbyReply;
import io.upm.records.standby.StandbyReply.Role;
import io.upm.records.standby.StandbySettings;
import io.upm.spi.action.ActionResult;
import io.upm.spi.instance.Instance;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.StandbyProtocol;
import io.upm.testkit.DataSafety;
import io.upm.testkit.engine.TestUnit;
import io.upm.testkit.engine.TestWaits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The contract of the standby: only one of two sets accepts writes. It plays the runtime's side of
 * the {@link StandbyProtocol} for two sets of one unit, which are connected only by the bucket.
 */
final class StandbyContract {
  private StandbyContract() {}

  static List<CapabilityCheck> checks() {
    return List.of(
        new CapabilityCheck(
            "a demotion loses nothing, and the demoted server refuses writes",
            StandbyContract::switchesOver),
        new CapabilityCheck("a fenced server refuses writes", StandbyContract::fences));
  }

  private record Pair(TestUnit source, TestUnit standby, List<Integer> records) {}

  private static void switchesOver(ContractBench bench) throws Exception {
    Pair pair = startPair(bench);
    TestUnit source = pair.source();
    TestUnit standby = pair.standby();
    try (var writer = HandoverWriter.start(bench, source, standby)) {
      stopFollowing(standby);
      follow(source, standby);
      StandbyReply leaving =
          awaitReply(
              "ready for the handover",
              source,
              () -> {
                poll(standby, ready());
                return StandbyCodec.decodeFacts(source.probe().facts());
              },
              reply -> reply.role() == Role.LEAVING && reply.nextEpoch().isPresent());

      ActionResult demoted = bench.call(source, StandbyProtocol.DEMOTE_ACTION, Map.of());
      source.keepRunning();
      var claim =
          new PrimaryClaim(
                  leaving.nextEpoch().orElseThrow(),
                  leaving.peer(),
                  Optional.of(StandbyCodec.decodeFinalPosition(demoted.values())))
              .withSetId(leaving.successorId());
      var handover =
          new RuntimePoll(
              /* isSetReady= */ false, Optional.empty(), /* primaryEpoch= */ 0, Optional.of(claim));
      promote(
          bench,
          standby,
          () -> {
            poll(source, handover);
            return poll(standby, ready());
          });
      writer.assertHandedOver(pair.records());
    }
    source.start();
    bench.assertRefusesWrites("The demoted server", source);
  }

  private static void fences(ContractBench bench) throws Exception {
    Pair pair = startPair(bench);
    TestUnit source = pair.source();
    TestUnit standby = pair.standby();
    stopFollowing(standby);
    var forced =
        new RuntimePoll(
            /* isSetReady= */ true,
            Optional.of(poll(standby, ready()).epoch()),
            /* primaryEpoch= */ 0,
            /* handover= */ Optional.empty());
    promote(bench, standby, () -> poll(standby, forced));
    bench.assertRecords(
        "The promoted standby", standby, ContractBench.both(pair.records(), bench.write(standby)));

    awaitReply(
        "fenced", source, () -> poll(source, RuntimePoll.NONE), one -> one.role() == Role.FENCED);
    // The agent reports its new role before it has fenced the server.
    DataSafety.verify(
        "the fenced server refuses writes",
        () ->
            TestWaits.until(
                Duration.ofSeconds(30),
                () -> bench.tryWrite(source).isEmpty(),
                () -> "It still acknowledges them."));
    source.stop();
    source.start();
    bench.assertRefusesWrites("After a restart, the fenced server", source);
  }

  private static Pair startPair(ContractBench bench) throws Exception {
    TestUnit source = bench.emptyArchivingUnit("source");
    source.start();
    SingleUnitLoop.settle(bench, source, Memory.EMPTY);
    bench.workload().prepare(source);
    List<Integer> inBackup = bench.write(source);
    bench.backUp(source);
    List<Integer> records = ContractBench.both(inBackup, bench.write(source));
    bench.flushLogs(source);

    TestUnit standby = bench.emptyArchivingUnit("standby");
    follow(standby, source);
    standby.start();
    awaitReply(
        "following with the records " + records,
        standby,
        () -> poll(standby, ready()),
        reply -> reply.role() == Role.FOLLOWING && hasAll(bench, standby, records));
    bench.assertRefusesWrites("The standby", standby);
    return new Pair(source, standby, records);
  }

  private static boolean hasAll(ContractBench bench, TestUnit unit, List<Integer> records) {
    try {
      return bench.workload().read(unit).containsAll(records);
    } catch (Exception restarting) {
      return false;
    }
  }

  /** Sets {@code spec.standbyOf}. */
  private static void follow(TestUnit unit, TestUnit other) {
    Instance.Identity set = other.instance().identity();
    String folder = "%s%s/%s/".formatted(ContractBench.DESTINATION, set.namespace(), set.set());
    unit.addSettings(StandbyCodec.encodeSettings(StandbySettings.throughBucket(folder)));
  }

  /** Removes {@code spec.standbyOf}. */
  private static void stopFollowing(TestUnit unit) {
    unit.removeSettings(StandbyCodec.encodeSettings(StandbySettings.throughBucket("")).keySet());
  }

  /** Waits until the unit has stopped following, and hands it to the topology manager. */
  private static void promote(ContractBench bench, TestUnit unit, Supplier<StandbyReply> polls) {
    StandbyReply released =
        awaitReply("released", unit, polls, reply -> reply.release().isPresent());
    SingleUnitLoop.settle(
        bench,
        unit,
        Memory.EMPTY
            .withEpoch(1)
            .withSource(unit.instance().identity().unit())
            .with(released.release().orElseThrow().facts()));
  }

  private static RuntimePoll ready() {
    return new RuntimePoll(
        /* isSetReady= */ true,
        /* forcedEpoch= */ Optional.empty(),
        /* primaryEpoch= */ 0,
        /* handover= */ Optional.empty());
  }

  private static StandbyReply poll(TestUnit unit, RuntimePoll request) {
    return StandbyCodec.decodeReply(
        unit.lifecycle().control(unit.instance(), StandbyCodec.encodePoll(request)));
  }

  private static StandbyReply awaitReply(
      String state,
      TestUnit unit,
      Supplier<StandbyReply> polls,
      Predicate<StandbyReply> condition) {
    return TestWaits.untilValue(
        TestWaits.TIMEOUT,
        polls,
        condition,
        last ->
            "%s is not %s. It is %s. Promotion: %s. Problem: %s. Notice: %s.%n%s"
                .formatted(
                    unit,
                    state,
                    last,
                    last.promotion(),
                    last.problem().orElse("none"),
                    last.notice().orElse("none"),
                    unit.logTail()));
  }
}
