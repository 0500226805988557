package io.upm.hub.fleet;

import io.upm.view.plan.PlanView;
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
    boolean mayLoseData,
    @Nullable String confirmation,
    @Nullable String managedBy,
    List<PlanView.ObjectPlan> plan,
    @Nullable Created created) {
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
        change.mayLoseData(),
        change.confirmation().orElse(null),
        preview.managedBy().orElse(null),
        forecast.objects(),
        created);
  }
}
