package io.upm.operations.fleet;

import io.upm.operations.DurationText;
import io.upm.operations.fleet.MemberObservation.Primaries;
import io.upm.operations.fleet.MemberObservation.Request;
import io.upm.operations.operation.SetRollout;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * How far one set of a wave has come, and what each observation means for it. It does no I/O.
 *
 * @param message what it waits for, or why it was skipped or has failed
 * @param since when the phase began
 * @param observedAt for a soaking set, when it was last known to be stable
 * @param baseline the observation with which its soak began
 */
public record MemberProgress(
    FleetMember member,
    Phase phase,
    String message,
    Instant since,
    Instant observedAt,
    Optional<MemberObservation> baseline) {

  /** The phases of a set. */
  public enum Phase {
    /** Its turn has come, and nothing was sent yet. */
    STARTING,

    /** The runtime checks the new version, and the spec is unchanged. */
    CHECKING,

    /** It had the change before the command began, and was not observed yet. */
    RESUMING,
    ROLLING_OUT,

    /** Its maintenance window or a pause holds the change back. */
    HELD,
    SOAKING,
    SKIPPED,

    /** It is skipped, because its upgrade needs a backup or consent. */
    NEEDS_CONSENT,
    FAILED;

    /** Whether the set counts towards the number that change at a time. */
    public boolean isBusy() {
      return this == STARTING || this == CHECKING || this == RESUMING || this == ROLLING_OUT;
    }

    public boolean isSkipped() {
      return this == SKIPPED || this == NEEDS_CONSENT;
    }
  }

  public static MemberProgress begin(FleetMember member, Phase phase, Instant now) {
    return new MemberProgress(member, phase, /* message= */ "", now, now, Optional.empty());
  }

  public MemberProgress enter(Phase next, String reason, Instant now) {
    return new MemberProgress(
        member, next, reason, next == phase ? since : now, now, Optional.empty());
  }

  /** Stays in the phase without a result, and fails when that has lasted too long. */
  public MemberProgress keepWaiting(String reason, Instant now, Duration timeout) {
    boolean soaks = phase == Phase.SOAKING;
    boolean wasWaiting = !soaks || !message.isEmpty();
    if (phase != Phase.HELD
        && wasWaiting
        && !now.isBefore((soaks ? observedAt : since).plus(timeout))) {
      return enter(
          Phase.FAILED,
          "It has not finished within %s (--timeout). %s"
              .formatted(DurationText.format(timeout), reason),
          now);
    }
    return new MemberProgress(member, phase, reason, since, soaks ? observedAt : now, baseline);
  }

  /** Judges a set that was given the change. */
  public MemberProgress observe(MemberObservation seen, Instant now, Duration timeout) {
    SetRollout rollout = seen.rollout();
    if (seen.request() == Request.ABSENT) {
      return enter(Phase.FAILED, "Somebody has taken the change back.", now);
    }
    if (seen.request() == Request.IN_TRANSIT) {
      return rollingOut("The proxy has not got the change from its database yet.", now, timeout);
    }
    if (rollout.failed()) {
      return enter(Phase.FAILED, rollout.message(), now);
    }
    if (baseline.isPresent()) {
      return soak(baseline.get(), seen, now, timeout);
    }
    if (!rollout.done()) {
      return rollingOut(rollout.message(), now, timeout);
    }
    if (rollout.held()) {
      return enter(Phase.HELD, rollout.message(), now);
    }
    // The time for which a set has been stable before this command counts.
    Instant stableSince =
        seen.settledAt().filter(time -> phase == Phase.RESUMING && time.isBefore(now)).orElse(now);
    return new MemberProgress(
        member, Phase.SOAKING, /* message= */ "", stableSince, now, Optional.of(seen));
  }

  private MemberProgress rollingOut(String reason, Instant now, Duration timeout) {
    return enter(Phase.ROLLING_OUT, reason, now).keepWaiting(reason, now, timeout);
  }

  private MemberProgress soak(
      MemberObservation first, MemberObservation seen, Instant now, Duration timeout) {
    Primaries before = first.primaries();
    Primaries after = seen.primaries();
    if (!before.failovers().containsAll(after.failovers())) {
      return enter(Phase.FAILED, "It had a failover during the soak time.", now);
    }
    // A rollout may end with the return to the preferred primary.
    if (after.switchingOver() || !before.switchovers().containsAll(after.switchovers())) {
      return enter(Phase.ROLLING_OUT, "Its soak time begins again after a switchover.", now);
    }
    Optional<String> incident = incident(first, seen);
    if (incident.isPresent()) {
      return enter(Phase.FAILED, incident.get(), now);
    }
    return seen.rollout().done()
        ? new MemberProgress(member, phase, /* message= */ "", since, now, baseline)
        : keepWaiting(seen.rollout().message(), now, timeout);
  }

  private static Optional<String> incident(MemberObservation first, MemberObservation seen) {
    if (!first.primaries().current().equals(seen.primaries().current())) {
      return Optional.of("Its primary has changed during the soak time.");
    }
    if (seen.readySince().isEmpty()) {
      return Optional.of("It has not stayed ready. " + seen.rollout().message());
    }
    return first.runs().entrySet().stream()
        .filter(run -> !run.getValue().equals(seen.runs().get(run.getKey())))
        .findFirst()
        .map(run -> "%s has restarted during the soak time.".formatted(run.getKey()))
        .or(() ->
            Optional.of("It was not ready for a part of the soak time.")
                .filter(_ -> !first.readySince().equals(seen.readySince())));
  }
}
