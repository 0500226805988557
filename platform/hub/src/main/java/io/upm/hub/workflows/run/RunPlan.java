package io.upm.hub.workflows.run;

import io.upm.operations.plan.PlanView;
import io.upm.operations.plan.Risk;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a run will do. This is the schema {@code RunPlan}, and it has no secrets.
 *
 * @param digest covers the workflow, its parameters and the planned changes, but nothing that
 *     changes by itself, such as a time or a generated name
 * @param text the lines that the digest covers, so that two plans can be compared
 * @param confirmation the text that the requester must type, if any
 */
public record RunPlan(
    String digest,
    String text,
    String summary,
    @Nullable String confirmation,
    List<Change> changes) {

  /** Returns the objects that have already done what it does. */
  public List<String> repeated() {
    return text.lines()
        .filter(line -> line.startsWith(PlanDigestText.REPEATS))
        .map(line -> line.substring(PlanDigestText.REPEATS.length()))
        .toList();
  }

  /**
   * One step that changes a cluster.
   *
   * @param action as in the audit log, such as {@code unitset.restore}
   * @param project empty for a change of the whole cluster
   * @param previewed false if it depends on an earlier step, so that only its request is known
   */
  public record Change(
      String step,
      String action,
      String cluster,
      String project,
      String object,
      String summary,
      String command,
      @Nullable String manifest,
      List<String> warnings,
      List<Risk> risks,
      boolean mayLoseData,
      boolean replacesPods,
      boolean previewed,
      List<PlanView.ObjectPlan> plan) {
    public Change {
      // The plans that 0.2.0 has stored have none. The digest doesn't cover them, so that it stays
      // the same.
      risks = Objects.requireNonNullElse(risks, List.of());
    }
  }
}
