package io.upm.runtime.provision;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.DatabaseUser;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus;
import io.upm.api.GrpcCallStatus.Phase;
import io.upm.api.Names;
import io.upm.runtime.provision.ProvisionDecision.FinalizerChange;
import io.upm.runtime.provision.ProvisionDecision.Step;
import io.upm.spi.action.ProvisionDescriptor;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A model of an API server, a Secret and an engine with two units, for one DatabaseUser. After a
 * failover, the new primary may lack what was applied to the old one.
 */
final class ProvisionWorld {
  private static final List<String> GRANTS =
      List.of("", "grants: [{database: a, privileges: [READ]}]", "host: h");

  final DatabaseUser user = Declarations.user("deletionPolicy: Delete");
  final Map<String, GrpcCall> calls = new TreeMap<>();
  final Map<String, String> engine = new HashMap<>();
  Instant now = Declarations.NOW;
  int secret = 7;
  Optional<String> writer = Optional.of("orders-0");
  boolean setThere = true;
  boolean gone;
  int made;
  int dropped;

  /** The possible events. The LOOK events are reconciliations. */
  enum Event {
    LOOK,
    LOOK_AND_CRASH,
    LOOK_AND_CRASH_SOONER,
    CALL_SUCCEEDS,
    CALL_FAILS,
    SPEC_CHANGES,
    SPEC_CHANGES_BACK,
    POLICY_CHANGES,
    SECRET_CHANGES,
    UNIT_CHANGES,
    UNIT_GOES,
    TIME_PASSES,
    LONG_TIME_PASSES
  }

  void happen(Event event) {
    switch (event) {
      case LOOK -> reconcile();
      case LOOK_AND_CRASH -> reconcile(RuntimeSurvival.UNTIL_STATUS);
      case LOOK_AND_CRASH_SOONER -> reconcile(RuntimeSurvival.UNTIL_STEP);
      case CALL_SUCCEEDS -> finish(Phase.SUCCEEDED);
      case CALL_FAILS -> finish(Phase.FAILED);
      case SPEC_CHANGES -> spec(1, true);
      case SPEC_CHANGES_BACK -> spec(0, true);
      case POLICY_CHANGES -> spec(0, !user.getSpec().dropsOnDelete());
      case SECRET_CHANGES -> secret++;
      case UNIT_CHANGES ->
          writer = Optional.of(writer.equals(Optional.of("orders-0")) ? "orders-1" : "orders-0");
      case UNIT_GOES -> writer = Optional.empty();
      case TIME_PASSES -> now = now.plusSeconds(7);
      case LONG_TIME_PASSES -> now = now.plus(Duration.ofHours(2));
    }
  }

  private void spec(int grants, boolean drops) {
    String more = GRANTS.get(grants);
    user.setSpec(
        Declarations.user(
                (drops ? "deletionPolicy: Delete" : "deletionPolicy: Retain")
                    + (more.isEmpty() ? "" : ", " + more))
            .getSpec());
    user.getMetadata().setGeneration(user.getMetadata().getGeneration() + 1);
  }

  ProvisionView view() {
    ProvisionView view =
        Declarations.view(
            user,
            new PrimaryUnit(writer, writer.isPresent() ? "" : "a Unit is ready"),
            String.valueOf(secret),
            now,
            calls.values().toArray(GrpcCall[]::new));
    return new ProvisionView(
        view.declared(),
        List.of(),
        setThere,
        view.type(),
        view.provision(),
        view.primary(),
        view.secretVersion(),
        view.calls(),
        view.servers(),
        now);
  }

  /** How far the runtime gets in a reconciliation before it crashes. */
  private enum RuntimeSurvival {
    UNTIL_STEP,
    UNTIL_STATUS,
    ON
  }

  /** Reconciles without a crash. */
  ProvisionDecision reconcile() {
    return reconcile(RuntimeSurvival.ON);
  }

  private ProvisionDecision reconcile(RuntimeSurvival life) {
    ProvisionView view = view();
    ProvisionDecision decision = DecideProvision.decide(view);
    switch (decision.finalizer()) {
      case ADD -> user.getMetadata().setFinalizers(List.of(Names.FINALIZER_DROP));
      case REMOVE -> {
        user.getMetadata().setFinalizers(List.of());
        gone = view.declared().isBeingDeleted();
      }
      case NONE -> {
        // There is nothing to do.
      }
    }
    DecideProvision.obsoleteCalls(view, decision).forEach(this::remove);
    if (life == RuntimeSurvival.UNTIL_STEP) {
      return decision;
    }
    String name = decision.order().map(ProvisionCall::name).orElse("");
    if (decision.step() == Step.CREATE_CALL && !calls.containsKey(name)) {
      calls.put(name, decision.order().orElseThrow().call(view));
      made++;
    }
    if (decision.step() == Step.RETRY_CALL) {
      calls.remove(name);
    }
    if (life == RuntimeSurvival.ON) {
      user.setStatus(ProvisionReport.status(view, decision));
    }
    return decision;
  }

  /** Removes a call. An unfinished call may already have taken effect. */
  private void remove(GrpcCall call) {
    if (call.getStatus() == null) {
      engine.put(call.getSpec().targetUnit(), given(call));
    }
    calls.remove(call.getMetadata().getName());
  }

  /** Finishes the oldest open call. */
  void finish(Phase phase) {
    calls.values().stream()
        .filter(call -> call.getStatus() == null)
        .findFirst()
        .ifPresent(call -> finish(call, phase));
  }

  private void finish(GrpcCall call, Phase phase) {
    Map<String, String> values = Map.of();
    if (phase == Phase.SUCCEEDED) {
      if (call.getSpec().action().equals("dismiss")) {
        engine.clear();
        dropped++;
      } else {
        String given = given(call);
        String had = engine.put(call.getSpec().targetUnit(), given);
        values = had != null && !had.equals(given) ? Map.of("formerPasswordKept", "true") : values;
      }
    }
    call.setStatus(
        new GrpcCallStatus(
            1L,
            phase,
            null,
            "it is said",
            now.toString(),
            now.toString(),
            1,
            "operation",
            "1.0.0",
            null,
            values,
            List.of(),
            null,
            List.of()));
  }

  /** Returns what a call applies: the parameters it was created with, and the current password. */
  private String given(GrpcCall call) {
    ObjectNode parameters = call.getSpec().parameterTree().deepCopy();
    parameters.remove(ProvisionDescriptor.DISCARD_FORMER);
    return parameters + " " + secret;
  }

  /** Returns the engine's desired state. */
  String wanted() {
    return Declaration.of(user).parameters() + " " + secret;
  }

  /** Runs without further faults until everything has converged. */
  void settle() {
    writer = writer.or(() -> Optional.of("orders-0"));
    for (int round = 0; round < 40; round++) {
      reconcile();
      finish(Phase.SUCCEEDED);
      now = now.plusSeconds(400);
    }
  }

  void delete() {
    user.getMetadata().setDeletionTimestamp(now.toString());
    gone = user.getMetadata().getFinalizers().isEmpty();
  }

  static boolean isQuiet(ProvisionDecision decision) {
    return decision.step() == Step.NONE && decision.finalizer() == FinalizerChange.NONE;
  }
}
