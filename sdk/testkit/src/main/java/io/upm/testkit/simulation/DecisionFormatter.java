package io.upm.testkit.simulation;

import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;

/** Formats a decision as one line. */
final class DecisionFormatter {
  private DecisionFormatter() {}

  static String of(Decision decision) {
    return switch (decision) {
      case Decision.Perform perform ->
          "%s on %s, since %s"
              .formatted(perform.step().kind(), perform.step().node(), perform.step().reason());
      case Decision.Remember remember ->
          "remember %s, since %s".formatted(of(remember.memory()), remember.reason());
      case Decision.WaitFor wait -> "wait until " + wait.predicate() + " (" + wait.unblock() + ")";
      case Decision.Call call ->
          "%s in the agent of %s, since %s".formatted(call.action(), call.node(), call.reason());
      case Decision.Nothing nothing -> "nothing";
    };
  }

  private static String of(Memory memory) {
    return "epoch %d, source %s%s %s"
        .formatted(
            memory.epoch(),
            memory.source().orElse("none"),
            memory
                .intent()
                .map(intent -> ", %s to %s".formatted(intent.kind(), intent.target()))
                .orElse(""),
            memory.facts());
  }
}
