package io.upm.runtime.clone;

import io.upm.api.Clone;
import io.upm.api.CloneStatus;
import io.upm.api.CloneStatus.Attempt;
import io.upm.api.CloneStatus.CopiedData;
import io.upm.api.CloneStatus.Phase;
import io.upm.api.CloneStatus.Step;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetStatus;
import io.upm.operations.planner.ClonePlanner;
import io.upm.spi.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a Clone is copied, expires or goes with its set, and builds its status. Has no side
 * effects.
 *
 * @param set the UnitSet that it owns
 */
record CloneLifecycle(Clone resource, Optional<UnitSet> set, Instant now) {
  boolean hasExpired() {
    return last().filter(status -> status.phase() == Phase.EXPIRED).isPresent()
        || ClonePlanner.expiryOf(resource).filter(time -> !time.isAfter(now)).isPresent();
  }

  /** Whether someone has deleted its set, which stands for the whole clone. */
  boolean isAbandoned() {
    return last().filter(status -> status.phase() == Phase.READY).isPresent()
        && set.filter(one -> !one.isMarkedForDeletion()).isEmpty();
  }

  /**
   * Returns the attempt that is in progress or due. One in progress ends before a changed spec
   * counts.
   */
  Optional<CloneRun> run() {
    Optional<Attempt> previous = last().map(CloneStatus::attempt);
    Optional<CopiedData> data = last().map(CloneStatus::data);
    if (previous.filter(attempt -> attempt.step() != Step.DONE).isPresent()) {
      return Optional.of(new CloneRun(resource, previous.get(), data, now));
    }
    boolean isDue =
        previous
            .map(attempt ->
                !attempt.request().equals(rules().request())
                    || isRepeated(attempt)
                    || nextRefresh(attempt).filter(time -> !time.isAfter(now)).isPresent())
            .orElse(true);
    if (!isDue || !rules().check(now).isEmpty()) {
      return Optional.empty();
    }
    String time = Conditions.time(now);
    var attempt =
        new Attempt(
            previous.map(Attempt::number).orElse(0) + 1,
            rules().request(),
            time,
            Step.SOURCE,
            time,
            /* data= */ null,
            /* restoreFrom= */ null,
            /* failure= */ null,
            previous.filter(CloneLifecycle::isRepeated).map(Attempt::interruptions).orElse(0),
            previous
                .filter(one ->
                    one.request().equals(rules().request())
                        && (one.scheduled() || !isRepeated(one)))
                .isPresent());
    return Optional.of(new CloneRun(resource, attempt, data, now));
  }

  private static boolean isRepeated(Attempt attempt) {
    return attempt.failure() != null && attempt.interruptions() > 0;
  }

  /** Returns when an idle clone expires or is refreshed. */
  Optional<Duration> untilNextEvent(CloneStatus status) {
    return Stream.of(status.expiryTime(), status.nextRefreshTime())
        .filter(Objects::nonNull)
        .map(time -> Duration.between(now, Instant.parse(time)))
        .map(wait -> wait.isNegative() ? Duration.ZERO : wait)
        .min(Comparator.naturalOrder());
  }

  CloneStatus after(CloneDecision decision) {
    Attempt attempt = decision.attempt();
    boolean isOutdated =
        !attempt.request().equals(rules().request()) && rules().check(now).isEmpty();
    if (attempt.step() == Step.DONE && !isRepeated(attempt) && !isOutdated) {
      return idle(attempt, decision.data().orElse(null));
    }
    boolean isFirst =
        last()
            .map(status -> status.data() == null || status.phase() == Phase.CREATING)
            .orElse(true);
    String message =
        decision.message().isEmpty()
            ? last()
                .filter(status -> !status.phase().isIdle())
                .map(CloneStatus::message)
                .orElse("starting")
            : decision.message();
    return status(
        isFirst ? Phase.CREATING : Phase.REFRESHING,
        message,
        decision.data().orElse(null),
        attempt,
        List.of());
  }

  CloneStatus idle() {
    return idle(
        last().map(CloneStatus::attempt).orElse(null), last().map(CloneStatus::data).orElse(null));
  }

  private CloneStatus idle(@Nullable Attempt attempt, @Nullable CopiedData data) {
    Optional<String> invalid = rules().check(now).stream().map(Problem::sentence).findFirst();
    Optional<String> failure = invalid.or(() -> Optional.ofNullable(attempt).map(Attempt::failure));
    String copied =
        data == null
            ? ""
            : "It has the %sdata of %s as of %s."
                .formatted(
                    data.masked() ? "masked " : "", resource.getSpec().unitSet(), data.time());
    String message =
        failure
            .map(cause ->
                data == null || invalid.isPresent()
                    ? cause
                    : "The refresh has failed, and the clone has kept its data. " + cause)
            .orElse(copied);
    return status(
        data == null ? Phase.FAILED : Phase.READY,
        message,
        data,
        attempt,
        List.of(
            DesiredCondition.when(
                failure.isEmpty(),
                CloneStatus.COPIED,
                failure.isEmpty() ? "Succeeded" : "Failed",
                message)));
  }

  CloneStatus expired(Optional<String> refusal) {
    String message =
        refusal
            .map("It has expired, but can't be deleted: "::concat)
            .orElse("It has expired, so its UnitSet and its volumes are deleted.");
    return status(
        Phase.EXPIRED,
        message,
        /* data= */ null,
        /* attempt= */ null,
        List.of(DesiredCondition.is(CloneStatus.EXPIRED, "Expired", message)));
  }

  private CloneStatus status(
      Phase phase,
      String message,
      @Nullable CopiedData data,
      @Nullable Attempt attempt,
      List<DesiredCondition> changed) {
    Optional<UnitSetStatus> served = set.map(UnitSet::getStatus).filter(_ -> data != null);
    boolean isReady =
        phase != Phase.CREATING
            && (phase == Phase.READY && !last().map(status -> status.phase().isIdle()).orElse(false)
                || served.filter(status -> status.readyUnits() > 0).isPresent());
    var desired = new ArrayList<>(changed);
    desired.add(
        DesiredCondition.when(
            isReady,
            ConditionTypes.READY,
            isReady ? "Serving" : "NotServing",
            isReady ? "Its server is ready." : "It has no ready server."));
    last()
        .flatMap(status -> Conditions.find(status.conditions(), CloneStatus.COPIED))
        .filter(_ -> changed.isEmpty())
        .ifPresent(_ ->
            desired.add(
                new DesiredCondition(
                    CloneStatus.COPIED,
                    Conditions.UNKNOWN,
                    "Copying",
                    "A new copy is being made.")));
    long generation = resource.getMetadata().getGeneration();
    return new CloneStatus(
        generation,
        phase,
        Conditions.shorten(message),
        data,
        ClonePlanner.expiryOf(resource).map(Conditions::time).orElse(null),
        Optional.ofNullable(attempt).flatMap(this::nextRefresh).map(Conditions::time).orElse(null),
        data == null
            ? null
            : served
                .map(UnitSetStatus::binding)
                .or(() -> last().map(CloneStatus::binding))
                .orElse(null),
        attempt,
        Conditions.merge(
            last().map(CloneStatus::conditions).orElse(List.of()), desired, generation, now));
  }

  /**
   * Only a time that the status has announced can be due. So a new schedule doesn't discard the
   * clone's changes at once, and a slow attempt is not followed by the next.
   */
  private Optional<Instant> nextRefresh(Attempt attempt) {
    if (attempt.step() != Step.DONE) {
      return Optional.empty();
    }
    return last()
        .map(CloneStatus::nextRefreshTime)
        .map(Instant::parse)
        .filter(time -> !time.isAfter(now) && rules().check(now).isEmpty())
        .filter(time -> rules().refreshAfter(time.minusSeconds(1)).equals(Optional.of(time)))
        .or(() -> rules().refreshAfter(now));
  }

  private Optional<CloneStatus> last() {
    return Optional.ofNullable(resource.getStatus());
  }

  private CloneSpecRules rules() {
    return new CloneSpecRules(resource);
  }
}
