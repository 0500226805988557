package io.upm.acceptance.standby;

import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.Step;
import io.upm.spi.topology.TopologyReport;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The topology manager of the model engine. It replicates synchronously, and fails over only to a
 * unit that has every commit, because the engines' own simulations cover the rest.
 */
record ModelManager(ModelSet set, Memory memory) {
  private static final String PROMOTE = "promote";

  Decision decide() {
    Optional<ModelUnit> primary = primary().filter(this::isCandidate);
    if (primary.isEmpty()) {
      return set.units.stream()
          .filter(this::isCandidate)
          .max(Comparator.comparingInt(unit -> unit.data.orElseThrow().depth))
          .<Decision>map(
              unit -> new Decision.Remember(memory.withSource(unit.name()), unit + " is elected"))
          .orElse(Decision.WaitFor.forUser("a unit with every commit runs", "start it"));
    }
    if (!primary.get().isWritable) {
      return step(PROMOTE, primary.get());
    }
    return set.units.stream()
        .filter(unit -> unit.health().isPresent() && !unit.data.equals(primary.get().data))
        .findFirst()
        .map(unit -> step("clone", unit))
        .orElseGet(Decision.Nothing::new);
  }

  void perform(Step step) {
    ModelUnit unit = set.unit(step.node());
    if (step.kind().equals(PROMOTE)) {
      unit.isWritable = true;
      set.lastCommit = unit.data;
      set.world.checks.onWritable(unit);
    } else {
      unit.data = primary().orElseThrow().data;
    }
  }

  TopologyReport report() {
    List<NodeReport> writers =
        set.writer().stream()
            .map(unit ->
                new NodeReport(
                    unit.name(),
                    "Primary",
                    /* ready= */ true,
                    /* problem= */ "",
                    OptionalLong.empty(),
                    /* position= */ "",
                    Optional.of(NodeReport.Route.READWRITE),
                    Map.of()))
            .toList();
    return new TopologyReport(writers, !writers.isEmpty(), /* message= */ "");
  }

  private Optional<ModelUnit> primary() {
    return memory.source().map(set::unit);
  }

  /** The first election waits for all units. */
  private boolean isCandidate(ModelUnit unit) {
    return unit.health().isPresent()
        && set.lastCommit
            .map(unit::has)
            .orElseGet(() -> set.units.stream().allMatch(one -> one.health().isPresent()));
  }

  private static Decision step(String kind, ModelUnit unit) {
    return new Decision.Perform(new Step(kind, unit.name(), Map.of(), "the topology needs it"));
  }
}
