package io.upm.hub.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.AuditTrail;
import io.upm.view.plan.GitOpsTools;
import io.upm.view.plan.Redaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Makes every change to a cluster in the same way: a dry run of all its writes, the confirmation,
 * an audit entry, and then the writes. A change that needs an approval or a window becomes a ticket
 * instead.
 */
public final class ChangeExecutor {
  private final AuditTrail audit;
  private volatile ChangeApprovals approvals = (_, _) -> Optional.empty();

  public ChangeExecutor(AuditTrail audit) {
    this.audit = audit;
  }

  /** Sets who decides on tickets. That depends on the routes, which depend on this executor. */
  public void consult(ChangeApprovals decider) {
    approvals = decider;
  }

  /** Previews, requests or makes the change that a request asks for. */
  ApiReply handle(ApiCall call, ChangeRequest request, PlannedChange change) {
    if (call.dryRun()) {
      return preview(request, change);
    }
    ChangePreview preview = check(change);
    requireAllowed(change, preview, call.query("confirm"));
    return approvals
        .divert(request, change)
        .map(diversion -> {
          ChangeReport report =
              ChangeReport.of(
                  "requested",
                  change,
                  preview,
                  new ChangePreview.Forecast(preview.outline(), preview.warnings()),
                  null);
          return ApiReply.accepted(
              report.withApproval(diversion.needs(), diversion.createTicket(call)));
        })
        .orElseGet(() -> apply(change, preview));
  }

  /** Returns what a change would do, and which approvals it would need. */
  ApiReply preview(ChangeRequest request, PlannedChange change) {
    ChangePreview preview = ChangePreview.of(change);
    ChangeReport report = ChangeReport.of("planned", change, preview, preview.forecast(), null);
    if (preview.managedBy().isPresent()) {
      return ApiReply.ok(report);
    }
    try {
      return ApiReply.ok(
          approvals
              .divert(request, change)
              .map(diversion -> report.withApproval(diversion.needs(), null))
              .orElse(report));
    } catch (ApiProblem problem) {
      // A preview works without the store. The change itself is refused then.
      if (problem.reason() != ApiProblem.Reason.STORE_UNAVAILABLE) {
        throw problem;
      }
      return ApiReply.ok(report);
    }
  }

  boolean needsTicket(ChangeRequest request, PlannedChange change) {
    return approvals.divert(request, change).isPresent();
  }

  /**
   * Checks, audits and makes a change that is approved or needs no ticket.
   *
   * @param confirmed the text that the user typed
   */
  public ApiReply execute(PlannedChange change, Optional<String> confirmed) {
    ChangePreview preview = check(change);
    requireAllowed(change, preview, confirmed);
    return apply(change, preview);
  }

  private ApiReply apply(PlannedChange change, ChangePreview preview) {
    ChangeReport report =
        audit.record(
            change.cluster().caller(),
            intent(change, preview.diff()),
            () -> {
              PlannedChange prepared = change.prepare();
              ChangeReport.Created created = write(prepared);
              return ChangeReport.of(
                  change.takesTime() ? "started" : "applied",
                  prepared,
                  preview,
                  new ChangePreview.Forecast(preview.outline(), preview.warnings()),
                  created);
            });
    return change.takesTime() ? ApiReply.accepted(report) : ApiReply.ok(report);
  }

  /** An attempt that RBAC denies is audited too. */
  private ChangePreview check(PlannedChange change) {
    try {
      return ChangePreview.of(change);
    } catch (ApiProblem problem) {
      if (problem.reason() != ApiProblem.Reason.FORBIDDEN) {
        throw problem;
      }
      return audit.record(
          change.cluster().caller(),
          intent(change, ""),
          () -> {
            throw problem;
          });
    }
  }

  private static void requireAllowed(
      PlannedChange change, ChangePreview preview, Optional<String> confirmed) {
    preview
        .managedBy()
        .ifPresent(tool -> {
          throw new ApiProblem(
              ApiProblem.Reason.MANAGED_EXTERNALLY, GitOpsTools.refusal(tool, change.object()));
        });
    change.confirmation().ifPresent(expected -> requireConfirmation(expected, confirmed));
  }

  /** Refuses a change unless the user has typed the expected text. */
  public static void requireConfirmation(String expected, Optional<String> confirmed) {
    if (confirmed.filter(expected::equalsIgnoreCase).isEmpty()) {
      String detail = "Nothing was changed. To go ahead, confirm with \"%s\".".formatted(expected);
      throw new ApiProblem(
          ApiProblem.Reason.CONFIRMATION_REQUIRED,
          detail,
          List.of(new ApiProblem.FieldError("confirm", detail)));
    }
  }

  private static AuditTrail.Intent intent(PlannedChange change, String diff) {
    return new AuditTrail.Intent(
        change.action(),
        change.cluster().name(),
        change.project(),
        change.object(),
        new Redaction(List.of()).text(change.summary()),
        diff);
  }

  private ChangeReport.@Nullable Created write(PlannedChange change) {
    ChangeReport.Created created = null;
    var done = new ArrayList<String>();
    for (ClusterWrite write : change.writes()) {
      JsonNode object;
      try {
        object =
            write.sendTo(change.cluster(), ClusterWrite.Mode.REAL, change.requestFields()).object();
      } catch (ApiProblem problem) {
        throw done.isEmpty()
            ? problem
            : new ApiProblem(
                problem.reason(),
                "%s was written, but %s %s was not: %s"
                    .formatted(
                        String.join(", ", done), write.kind(), write.name(), problem.detail()),
                problem.errors());
      }
      // A missing Unit is skipped only so that the change reaches the other units.
      if (change.writes().size() == 1
          && write.verb() == ClusterWrite.Verb.MERGE
          && object.isEmpty()) {
        throw ApiProblem.notFound(write.kind(), write.name());
      }
      done.add(write.kind() + " " + write.name());
      if (created == null && write.verb() == ClusterWrite.Verb.CREATE) {
        created = new ChangeReport.Created(write.kind(), object.at("/metadata/name").asText());
      }
      if (write.kind().endsWith("RoleBinding")) {
        change.cluster().cluster().reviews().expire();
      }
    }
    return created;
  }
}
