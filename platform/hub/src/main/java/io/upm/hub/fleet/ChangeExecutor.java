package io.upm.hub.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.AuditTrail;
import io.upm.hub.api.Caller;
import io.upm.hub.api.ObjectVersion;
import io.upm.hub.fleet.ChangeOutcomes.Written;
import io.upm.operations.plan.GitOpsTools;
import io.upm.operations.plan.Redaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Makes every change to a cluster in the same way: a dry run of all its writes, the confirmation,
 * an audit entry, and then the writes. A change that needs an approval or a window becomes a ticket
 * instead.
 */
public final class ChangeExecutor {
  /** Ends the review of a change that was shown as a request for a ticket. */
  private static final String NEEDS_TICKET = "-ticket";

  private final AuditTrail audit;
  private volatile ChangeApprovals approvals = (_, _) -> Optional.empty();

  private volatile ChangeOutcomes outcomes = (_, _, _) -> {};

  public ChangeExecutor(AuditTrail audit) {
    this.audit = audit;
  }

  /** Sets who decides on tickets. That depends on the routes, which depend on this executor. */
  public void consult(ChangeApprovals decider) {
    approvals = decider;
  }

  /** Sets who follows the changes that take time. That depends on the routes too. */
  public void followWith(ChangeOutcomes follower) {
    outcomes = follower;
  }

  /** Previews, requests or makes the change that a request asks for. */
  ApiReply handle(ApiCall call, ChangeRequest request, PlannedChange change) {
    Optional<EditedObject> pinned = call.version().map(_ -> change.edited().orElseThrow());
    pinned.ifPresent(
        object -> audit.requireVersion(call, object.version(), intent(change, requested(change))));
    if (call.dryRun()) {
      return preview(call, request, change);
    }
    ChangePreview preview = check(change);
    Optional<String> reviewed = call.query("reviewed");
    if (reviewed
        .filter(review -> !review.replace(NEEDS_TICKET, "").equals(reviewOf(call, change, preview)))
        .isPresent()) {
      refuseAsStale(
          change,
          preview,
          "%s, or an object of it, was changed, deleted or recreated since the review"
              .formatted(change.object()));
    }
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
                  ChangeReport.Receipt.NONE);
          return ApiReply.accepted(
              report.withApproval(diversion.needs(), diversion.createTicket(call)));
        })
        .orElseGet(() -> {
          if (reviewed.filter(review -> review.endsWith(NEEDS_TICKET)).isPresent()) {
            refuseAsStale(
                change,
                preview,
                "Unlike at its review, this change needs no ticket and would run at once");
          }
          return apply(change, preview, pinned);
        });
  }

  private void refuseAsStale(PlannedChange change, ChangePreview preview, String cause) {
    audit.refuse(
        change.cluster().caller(),
        intent(change, preview.diff()),
        new ApiProblem(
            ApiProblem.Reason.STALE, cause + ", so nothing was changed. Review the change again."));
  }

  /** Describes the patches as they were sent, because the user has not seen the current state. */
  private static String requested(PlannedChange change) {
    var redaction = new Redaction(List.of());
    return change.writes().stream()
        .filter(write -> write.verb() == ClusterWrite.Verb.MERGE && !write.kind().equals("Secret"))
        .map(write ->
            "change %s %s\n%s"
                .formatted(
                    write.kind(),
                    write.name(),
                    redaction.text(redaction.object(MaskScripts.inBody(write)).toString())))
        .collect(Collectors.joining("\n"));
  }

  /**
   * The summary has what the hub has chosen, such as the next primary. That of a creation is left
   * out, because it may have a generated name.
   */
  private static String reviewOf(ApiCall call, PlannedChange change, ChangePreview preview) {
    boolean creates =
        change.writes().stream().anyMatch(write -> write.verb() == ClusterWrite.Verb.CREATE);
    return ObjectVersion.digest(
        preview.uids(call.pathParameters()) + (creates ? "" : change.summary()));
  }

  /** Returns what a change would do, and which approvals it would need. */
  ApiReply preview(ApiCall call, ChangeRequest request, PlannedChange change) {
    ChangePreview preview = ChangePreview.of(change);
    Optional<JsonNode> needs =
        preview.managedBy().isPresent() ? Optional.empty() : needsOf(request, change);
    String review = reviewOf(call, change, preview) + (needs.isPresent() ? NEEDS_TICKET : "");
    ChangeReport report =
        ChangeReport.of(
            "planned",
            change,
            preview,
            preview.forecast(),
            new ChangeReport.Receipt(review, null, null));
    return ApiReply.ok(needs.map(approval -> report.withApproval(approval, null)).orElse(report));
  }

  private Optional<JsonNode> needsOf(ChangeRequest request, PlannedChange change) {
    try {
      return approvals.divert(request, change).map(ChangeApprovals.Diversion::needs);
    } catch (ApiProblem problem) {
      // A preview works without the store. The change itself is refused then.
      if (problem.reason() != ApiProblem.Reason.STORE_UNAVAILABLE) {
        throw problem;
      }
      return Optional.empty();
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
    return apply(change, preview, Optional.empty());
  }

  private ApiReply apply(
      PlannedChange change, ChangePreview preview, Optional<EditedObject> pinned) {
    LongFunction<ChangeReport> send =
        entry -> {
          PlannedChange prepared = change.prepare();
          List<Written> writes = write(prepared, preview, pinned);
          if (change.takesTime()) {
            outcomes.follow(entry, prepared, writes);
          }
          return ChangeReport.of(
              change.takesTime() ? "started" : "applied",
              prepared,
              preview,
              new ChangePreview.Forecast(preview.outline(), preview.warnings()),
              new ChangeReport.Receipt(
                  null, firstCreated(writes), change.takesTime() ? entry : null));
        };
    Caller caller = change.cluster().caller();
    AuditTrail.Intent intent = intent(change, preview.diff());
    return change.takesTime()
        ? ApiReply.accepted(audit.start(caller, intent, send))
        : ApiReply.ok(audit.record(caller, intent, () -> send.apply(0)));
  }

  private static ChangeReport.@Nullable Created firstCreated(List<Written> writes) {
    return writes.stream()
        .filter(one -> one.write().verb() == ClusterWrite.Verb.CREATE)
        .map(one ->
            new ChangeReport.Created(
                one.write().kind(), one.object().at("/metadata/name").asText()))
        .findFirst()
        .orElse(null);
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
    ApiProblem.requireConfirmation(expected, confirmed, "Nothing was changed.");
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

  private static List<Written> write(
      PlannedChange change, ChangePreview preview, Optional<EditedObject> pinned) {
    var done = new ArrayList<Written>();
    Function<ClusterWrite, JsonNode> sender =
        write ->
            write.sendTo(change.cluster(), ClusterWrite.Mode.REAL, change.requestFields()).object();
    for (ClusterWrite write : change.writes()) {
      JsonNode object;
      try {
        // The first patch of the object gives it another version.
        object =
            pinned
                .filter(read -> read.isPatchedBy(write))
                .filter(read -> done.stream().map(Written::write).noneMatch(read::isPatchedBy))
                .map(read -> read.sendIfUnchanged(write, change.cluster(), sender))
                .orElseGet(() -> sender.apply(write));
      } catch (ApiProblem problem) {
        throw done.isEmpty() ? problem : partly(done, write, problem);
      }
      // A missing Unit is skipped only so that the change reaches the other units.
      if (change.writes().size() == 1
          && write.verb() == ClusterWrite.Verb.MERGE
          && object.isEmpty()) {
        throw ApiProblem.notFound(write.kind(), write.name());
      }
      done.add(
          new Written(
              write, write.verb() == ClusterWrite.Verb.DELETE ? preview.before(write) : object));
      if (write.changesRights()) {
        change.cluster().cluster().reviews().expire();
      }
    }
    return done;
  }

  private static ApiProblem partly(List<Written> done, ClusterWrite failed, ApiProblem problem) {
    return new ApiProblem(
        problem.reason(),
        "%s was written, but %s %s was not: %s"
            .formatted(
                done.stream()
                    .map(one -> one.write().kind() + " " + one.write().name())
                    .collect(Collectors.joining(", ")),
                failed.kind(),
                failed.name(),
                problem.detail()),
        problem.errors());
  }
}
