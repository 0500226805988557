package io.upm.runtime.provision;

import static io.upm.runtime.provision.Declarations.NOW;
import static io.upm.runtime.provision.Declarations.SOURCE;
import static io.upm.runtime.provision.Declarations.call;
import static io.upm.runtime.provision.Declarations.done;
import static io.upm.runtime.provision.Declarations.given;
import static io.upm.runtime.provision.Declarations.noted;
import static io.upm.runtime.provision.Declarations.user;
import static io.upm.runtime.provision.Declarations.view;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.DatabaseUser;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus.Phase;
import io.upm.api.ProvisionStatus;
import io.upm.api.TestManifests;
import io.upm.runtime.provision.ProvisionDecision.Step;
import io.upm.runtime.provision.ProvisionView.Timing;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests that a declaration is applied again when the engine may have lost it. */
class ProvisionCheckTest {
  private static final Instant BEFORE = NOW.minusSeconds(60);
  private static final Instant LATER = NOW.plusSeconds(60);
  private static final Instant DUE = NOW.plus(DriftCheckScheduler.INTERVAL);
  private static final PrimaryUnit NOBODY = new PrimaryUnit(Optional.empty(), "a Unit is ready");

  private final DatabaseUser user = given(user(""));
  private Timing timing = timing(BEFORE, BEFORE, DUE);

  @Test
  void isNotReadyInARecreatedSetUntilItIsAppliedThere() {
    timing = timing(LATER, LATER, DUE);
    ProvisionView recreated = noted(at(LATER));

    assertThat(DecideProvision.decide(recreated))
        .extracting(ProvisionDecision::step, ProvisionDecision::ready)
        .containsExactly(Step.CREATE_CALL, false);

    noted(at(LATER, done(recreated)));
    assertThat(DecideProvision.decide(at(LATER)))
        .extracting(ProvisionDecision::order, ProvisionDecision::ready)
        .containsExactly(Optional.empty(), true);
  }

  @Test
  void isNotAppliedOverAndOverWhenTheNodesClockIsBehind() {
    timing = timing(LATER, LATER, DUE);
    GrpcCall call = done(noted(at(BEFORE)));
    call.getMetadata().setCreationTimestamp(LATER.toString());

    noted(at(LATER, call));

    assertThat(DecideProvision.decide(at(LATER)).order()).isEmpty();
  }

  @Test
  void isNotReadyWhileItsSetIsGone() {
    var gone =
        new ProvisionView(
            Declaration.of(user),
            List.of(),
            true,
            Optional.empty(),
            Optional.empty(),
            NOBODY,
            Optional.of("7"),
            List.of(),
            List.of(),
            LATER);

    assertThat(DecideProvision.decide(gone).ready()).isFalse();
  }

  @Test
  void isComparedAfterARestartOfTheEngine() {
    timing = timing(BEFORE, LATER, DUE);

    assertThat(DecideProvision.decide(noted(at(LATER))))
        .extracting(ProvisionDecision::step, ProvisionDecision::ready)
        .containsExactly(Step.CREATE_CALL, true);
  }

  @Test
  void restartDuringAPasswordOverlapIsCheckedWithoutExtendingIt() {
    Map<String, String> kept = Map.of("formerPasswordKept", "true");
    ProvisionStatus status = user.getStatus();
    String end = DUE.toString();
    ObjectNode rotating =
        TestManifests.SERIALIZATION
            .convertValue(status, ObjectNode.class)
            .put("formerPasswordUntil", end);
    user.setStatus(TestManifests.SERIALIZATION.convertValue(rotating, ProvisionStatus.class));
    timing = timing(BEFORE, LATER, DUE);

    ProvisionView restarted = noted(at(LATER));
    assertThat(DecideProvision.decide(restarted).step()).isEqualTo(Step.CREATE_CALL);

    noted(at(LATER, call(restarted, Phase.SUCCEEDED, 1, kept)));
    assertThat(user.getStatus().formerPasswordUntil()).isEqualTo(end);
    assertThat(DecideProvision.decide(at(LATER)).order()).isEmpty();
  }

  @Test
  void isComparedPeriodicallyAndStaysReadyMeanwhile() {
    ProvisionDecision early = DecideProvision.decide(at(DUE.minusSeconds(9)));
    assertThat(early.order()).isEmpty();
    assertThat(early.recheck()).contains(Duration.ofSeconds(9));

    ProvisionView due = noted(at(DUE));
    assertThat(DecideProvision.decide(due))
        .extracting(ProvisionDecision::step, ProvisionDecision::ready)
        .containsExactly(Step.CREATE_CALL, true);
    assertThat(DecideProvision.decide(view(user, NOBODY, "7", DUE)).ready()).isTrue();

    GrpcCall call = done(due);
    noted(at(DUE, call));
    timing = timing(BEFORE, BEFORE, DUE.plus(DriftCheckScheduler.INTERVAL));
    ProvisionView after = at(DUE, call);
    assertThat(DecideProvision.obsoleteCalls(after, DecideProvision.decide(after)))
        .containsExactly(call);
  }

  @Test
  void aComparisonThatFailsIsReported() {
    GrpcCall refused = call(noted(at(DUE)), Phase.FAILED, 1, Map.of());

    assertThat(DecideProvision.decide(noted(at(DUE, refused))).reason()).isEqualTo("Failed");
    assertThat(DecideProvision.decide(view(user, NOBODY, "7", DUE, refused)).ready()).isFalse();
  }

  @Test
  void noComparisonExtendsTheTimeOfAPreviousPassword() {
    noted(at(DUE, call(noted(at(DUE)), Phase.SUCCEEDED, 1, Map.of("formerPasswordKept", "true"))));

    assertThat(DecideProvision.decide(at(DUE.plus(DriftCheckScheduler.INTERVAL))).order())
        .isEmpty();
  }

  /** The call would block a restore, which needs the engine to be stopped. */
  @Test
  void aQueuedCallIsWithdrawnWhileItsUnitIsDown() {
    ProvisionView due = noted(at(DUE));
    GrpcCall queued = call(due, Phase.PENDING, 1, Map.of());
    GrpcCall running = call(due, Phase.RUNNING, 1, Map.of());

    assertThat(over(view(user, NOBODY, "7", DUE, queued))).containsExactly(queued);
    assertThat(over(view(user, NOBODY, "7", DUE, running))).isEmpty();
    assertThat(DecideProvision.decide(at(DUE)).step()).isEqualTo(Step.CREATE_CALL);
  }

  @Test
  void thousandsOfObjectsTakeTurnsAtAFixedPace() {
    var turns = new DriftCheckScheduler();
    assertThat(turns.next("0", NOW, LATER)).isEqualTo(DUE);

    List<Instant> times =
        IntStream.range(0, 5000).mapToObj(uid -> turns.next("" + uid, NOW, DUE)).toList();

    assertThat(times)
        .doesNotHaveDuplicates()
        .startsWith(DUE, DUE.plus(DriftCheckScheduler.SLOT_SPACING));
    assertThat(turns.next("7", NOW, DUE.plusSeconds(1))).isEqualTo(times.get(7));
    assertThat(turns.next("0", DUE, DUE.plus(DriftCheckScheduler.INTERVAL)))
        .isAfter(times.getLast());
  }

  private static List<GrpcCall> over(ProvisionView view) {
    return DecideProvision.obsoleteCalls(view, DecideProvision.decide(view));
  }

  private ProvisionView at(Instant now, GrpcCall... calls) {
    return Declarations.with(view(user, SOURCE, "7", now, calls), false, timing);
  }

  private static Timing timing(Instant unitsCreated, Instant writerStarted, Instant nextCheck) {
    return new Timing(
        Optional.of(unitsCreated), Optional.of(writerStarted), Optional.of(nextCheck));
  }
}
