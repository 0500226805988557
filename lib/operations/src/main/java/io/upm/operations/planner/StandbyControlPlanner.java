package io.upm.operations.planner;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.StandbyOfSpec;
import io.upm.api.StandbyReasons;
import io.upm.operations.ViewException;
import io.upm.operations.operation.Patches;
import io.upm.operations.operation.StandbyObservation;
import io.upm.operations.operation.StandbySwitchover;
import io.upm.operations.plan.GitOpsTools;
import io.upm.operations.status.UnitSetRole;
import io.upm.records.time.TypedTime;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Plans the changes of a standby that leave its source alone. A request that is fulfilled already
 * has no writes. It does no I/O.
 */
public record StandbyControlPlanner(StandbyObservation standby) {
  /** Parses the value of {@code --until}. */
  public static Instant parseUntil(String text, Instant now) {
    Instant time =
        TypedTime.parse(text.strip())
            .filter(Instant.EPOCH::isBefore)
            .orElseThrow(() ->
                new ViewException(
                    ViewException.Kind.INVALID,
                    "--until: \"%s\" is not allowed: %s.".formatted(text, TypedTime.advice(text))));
    if (time.isAfter(now)) {
      throw new ViewException(
          ViewException.Kind.INVALID,
          "--until: %s is not allowed, because it is in the future. Use a time that has passed."
              .formatted(time));
    }
    return time;
  }

  public OperationPlan detach(Optional<Instant> until) {
    if (role().isDetached()
        && role().field().map(StandbyOfSpec::detach).orElse(true)
        && (until.isEmpty() || until.equals(standby.desiredUntil()))) {
      return new OperationPlan();
    }
    requireStandby();
    Optional<String> limit =
        until
            .map(time -> "spec.standbyOf.until: " + time)
            .or(role()::limit)
            .or(() -> delay().map(delay -> "spec.standbyOf.delay: " + delay));
    OperationPlan plan =
        patch(until.map(StandbyControlPlanner::stopAt).orElse(fields()).put("detach", true))
            .warn(
                "%s becomes writable and independent. Its source %s is not changed, but loses this standby's protection until you run: %s"
                    .formatted(role().name(), standby.source(), role().command("standby attach")));
    limit.map("It gets only the commits that are due with %s."::formatted).ifPresent(plan::warn);
    return plan.warnIf(
        until.isPresent() || role().until().isPresent(),
        "A unit that has applied later commits is reseeded from an earlier backup.");
  }

  public OperationPlan attach() {
    if (!role().isOrBecomesDetached()) {
      requireStandby();
      return new OperationPlan();
    }
    if (role().field().isEmpty()) {
      throw refusal(
          "%s has no spec.standbyOf, so its source is unknown. Set spec.standbyOf.source to the source's folder, and spec.standbyOf.detach to false.");
    }
    return patch(withoutLimit().put("detach", false))
        .warn(
            (role().isDetached()
                    ? "%s is reseeded from %s. Its current data, with all writes of the drill, is set aside in replaced-… on each volume, which needs space for both."
                    : "The detachment of %s is cancelled, and it follows %s again. If it has just become writable, it is reseeded.")
                .formatted(role().name(), standby.source()));
  }

  public OperationPlan hold() {
    requireFollowing();
    return patch(fields().put("hold", true))
        .warn(
            "%s falls behind until you run: %s. If its source deletes the logs before that, it must be reseeded."
                .formatted(role().name(), role().command("standby resume")));
  }

  public OperationPlan advance(Instant until) {
    requireFollowing();
    return patch(stopAt(until))
        .warn(
            "%s applies its source's commits up to %s, and no later ones. That can't be undone."
                .formatted(role().name(), until));
  }

  public OperationPlan resume() {
    requireFollowing();
    if (role().limit().isEmpty()) {
      return new OperationPlan();
    }
    return patch(withoutLimit())
        .warn(
            "%s applies all commits of its source%s%s, including any mistake that it was held for."
                .formatted(
                    role().name(),
                    standby.dataUntil().map(time -> " after " + time).orElse(""),
                    delay().map(" that are older than its delay of %s"::formatted).orElse("")));
  }

  private void requireFollowing() {
    requireStandby();
    if (role().isOrBecomesDetached()) {
      throw refusal("%s is being detached. See: " + role().command("status"));
    }
  }

  private void requireStandby() {
    if (role().isDetached()) {
      throw refusal(
          "%s is detached, and applies no commits of another set. To make it a standby again, run: "
              + role().command("standby attach"));
    }
    boolean isSeeding =
        role().field().isPresent() && StandbySwitchover.conditionOf(standby.set()).isEmpty();
    if (!isSeeding && !StandbySwitchover.isStandby(standby.set())) {
      throw refusal("%s is not a standby of another set. Check --context and --namespace.");
    }
    if (role().hasReason(StandbyReasons.FENCED)) {
      throw refusal("%s is fenced, and follows no other set. See: " + role().command("status"));
    }
    if (role().hasReason(StandbyReasons.PROMOTING)) {
      throw refusal("%s is being promoted. See: " + role().command("status"));
    }
    if (role().field().isEmpty()) {
      throw new ViewException(
          ViewException.Kind.REFUSED,
          "%s has no spec.standbyOf, so it waits to take over. First set spec.standbyOf.source to %s"
              .formatted(role().name(), standby.source()));
    }
  }

  private OperationPlan patch(ObjectNode fields) {
    ObjectWrite write = ObjectWrite.merge(standby.set(), Patches.specField("standbyOf", fields));
    var plan = new OperationPlan().write(write);
    String changes =
        fields
            .propertyStream()
            .filter(field ->
                !field.getValue().isNull()
                    || write.before().at("/spec/standbyOf").has(field.getKey()))
            .map(field ->
                field.getValue().isNull()
                    ? "remove spec.standbyOf." + field.getKey()
                    : "set spec.standbyOf.%s to %s".formatted(field.getKey(), field.getValue()))
            .collect(Collectors.joining(", and "));
    GitOpsTools.reverting(write.before(), write.after())
        .map(tool ->
            "%s manages %s, and would revert this change. Commit it instead: %s."
                .formatted(tool, role().name(), changes))
        .ifPresent(message -> plan.refuse(OperationPlan.Reason.MANAGED_EXTERNALLY, message));
    standby.suspension().ifPresent(message -> plan.refuse(OperationPlan.Reason.STATE, message));
    return plan;
  }

  /** A hold would overrule the time. */
  private static ObjectNode stopAt(Instant time) {
    return withoutLimit().put("until", time.toString());
  }

  private static ObjectNode withoutLimit() {
    return fields().putNull("hold").putNull("until");
  }

  private static ObjectNode fields() {
    return JsonNodeFactory.instance.objectNode();
  }

  private Optional<String> delay() {
    return role().field().map(StandbyOfSpec::delay);
  }

  private UnitSetRole role() {
    return standby.role();
  }

  private ViewException refusal(String messageWithName) {
    return new ViewException(
        ViewException.Kind.REFUSED, messageWithName.replace("%s", role().name()));
  }
}
