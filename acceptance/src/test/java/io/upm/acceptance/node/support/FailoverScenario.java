package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Injects faults into a replicated set while a client writes numbered rows and records which were
 * acknowledged. Each engine has a subclass. {@code bench/failover/run} injects more faults, and
 * repeats them.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class FailoverScenario {
  public static final Set<StagedFault> SYNCHRONOUS_REPLICATION_FAULTS =
      EnumSet.of(
          StagedFault.POD_KILLED,
          StagedFault.SERVER_FROZEN,
          StagedFault.NETWORK_CUT_ONE_WAY,
          StagedFault.RUNTIME_KILLED_IN_FAILOVER,
          StagedFault.SOURCE_AND_REPLICA_CUT);

  private final Replicated defaultMode;
  private final Set<StagedFault> defaultFaults;
  private final FaultFigures figures = new FaultFigures();
  private FaultStage stage;
  private FaultStage.Setup setup;

  /** The arguments apply unless the benchmark chooses another mode or other faults. */
  public FailoverScenario(Replicated defaultMode, Set<StagedFault> defaultFaults) {
    this.defaultMode = defaultMode;
    this.defaultFaults = defaultFaults;
  }

  /** Runs the faults round-robin, so that an interrupted run has results for each of them. */
  Stream<Arguments> rounds() {
    Replicated mode =
        Replicated.valueOf(System.getProperty("upm.failover.engine", defaultMode.name()));
    assertThat(mode.container())
        .as("the engine of upm.failover.engine=%s in %s", mode, getClass().getSimpleName())
        .isEqualTo(defaultMode.container());
    Set<StagedFault> faults = chosen(mode, System.getProperty("upm.failover.faults", ""));
    assertThat(faults).as("the faults for %s", mode).isSubsetOf(StagedFault.allFor(mode));
    return roundsOf(mode, faults);
  }

  private static Stream<Arguments> roundsOf(Replicated engine, Set<StagedFault> chosen) {
    return IntStream.rangeClosed(1, Integer.getInteger("upm.failover.rounds", 1))
        .boxed()
        .flatMap(round -> chosen.stream().map(fault -> Arguments.of(engine, fault, round)))
        // The set of each setup is created only once.
        .sorted(Comparator.comparing(round -> ((StagedFault) round.get()[1]).setup()));
  }

  @AfterAll
  public void removeSet() throws Exception {
    FaultStage last = stage;
    stage = null;
    if (last != null) {
      last.close();
    }
  }

  @ParameterizedTest(name = "{0}, {1}, round {2}")
  @MethodSource("rounds")
  public void writesGoOnAndNothingAcknowledgedIsLost(
      Replicated engine, StagedFault fault, int round) throws Exception {
    FaultOutcome outcome;
    try {
      prepare(engine, fault.setup());
      outcome = stage.play(fault, round);
      figures.add(outcome);
    } catch (Exception | AssertionError e) {
      figures.add(fault, round, e);
      throw e;
    } finally {
      write();
    }
    System.out.printf("%s: write gap after %s %d ms%n", engine, fault, outcome.gap().toMillis());
    outcome.assertDataSafe();
    assertThat(outcome.complaints()).isEmpty();
  }

  /**
   * Reuses the current set, unless it has another setup or hasn't recovered from the last fault.
   */
  private void prepare(Replicated engine, FaultStage.Setup needed) throws Exception {
    if (stage != null && stage.engine() == engine && setup == needed && stage.isSound()) {
      return;
    }
    removeSet();
    stage = new FaultStage(engine);
    setup = needed;
    stage.start(setup);
  }

  private void write() throws IOException {
    String results = System.getProperty("upm.failover.results", "");
    if (!results.isEmpty()) {
      Files.writeString(Path.of(results), figures.markdown());
    }
  }

  private Set<StagedFault> chosen(Replicated mode, String names) {
    return switch (names) {
      case "" -> defaultFaults;
      case "all" -> StagedFault.allFor(mode);
      default -> {
        var chosen = EnumSet.noneOf(StagedFault.class);
        Arrays.stream(names.split(",", -1)).map(StagedFault::valueOf).forEach(chosen::add);
        yield chosen;
      }
    };
  }
}
