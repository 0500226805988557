package io.upm.hub.fleet;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import io.upm.operations.plan.PlanView;
import io.upm.operations.plan.Risk;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The schema Change of the API. */
public record ChangeReport(
    String state,
    String summary,
    String command,
    @Nullable String manifest,
    List<String> warnings,
    List<Risk> risks,
    boolean mayLoseData,
    @Nullable String confirmation,
    @Nullable String managedBy,
    List<PlanView.ObjectPlan> plan,
    @Nullable Boolean planFailed,
    @JsonUnwrapped Receipt receipt,
    @Nullable JsonNode approval,
    @Nullable Long ticket) {
  /** The first object that the change has created. */
  public record Created(String kind, String name) {}

  /**
   * What later requests refer to.
   *
   * @param review of a dry run: identifies the objects that it has seen
   * @param id of a change that takes time: the number of its audit entry
   */
  record Receipt(@Nullable String review, @Nullable Created created, @Nullable Long id) {
    static final Receipt NONE = new Receipt(null, null, null);
  }

  static ChangeReport of(
      String state,
      PlannedChange change,
      ChangePreview preview,
      ChangePreview.Forecast forecast,
      Receipt receipt) {
    String manifest = preview.manifest();
    return new ChangeReport(
        state,
        change.summary(),
        change.command(),
        manifest.isEmpty() ? null : manifest,
        Stream.concat(change.warnings().stream(), forecast.warnings().stream()).toList(),
        preview.risks(forecast),
        change.mayLoseData(),
        change.confirmation().orElse(null),
        preview.managedBy().orElse(null),
        forecast.objects(),
        forecast.complete() ? null : true,
        receipt,
        null,
        null);
  }

  /**
   * @param needs the schema {@code ApprovalNeeds}
   * @param number null in a preview
   */
  ChangeReport withApproval(JsonNode needs, @Nullable Long number) {
    return new ChangeReport(
        state,
        summary,
        command,
        manifest,
        warnings,
        risks,
        mayLoseData,
        confirmation,
        managedBy,
        plan,
        planFailed,
        receipt,
        needs,
        number);
  }
}
