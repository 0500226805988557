package io.upm.hub.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.view.plan.PlanView;
import io.upm.view.plan.Risk;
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
    @Nullable Created created,
    @Nullable JsonNode approval,
    @Nullable Long ticket) {
  /** The first object that the change has created. */
  public record Created(String kind, String name) {}

  public static ChangeReport of(
      String state,
      PlannedChange change,
      ChangePreview preview,
      ChangePreview.Forecast forecast,
      @Nullable Created created) {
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
        created,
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
        created,
        needs,
        number);
  }
}
