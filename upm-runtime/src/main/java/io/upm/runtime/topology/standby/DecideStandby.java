package io.upm.runtime.topology.standby;

import io.upm.records.standby.FollowerStatus;
import io.upm.records.standby.StandbyReply.Divergence;
import io.upm.records.standby.StandbyReply.Promotion;
import io.upm.records.standby.StandbyReply.Release;
import io.upm.records.standby.StandbyReply.Role;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.StandbyProtocol;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides for a standby, in place of its topology manager. It returns the set to that manager only
 * when a unit was released at a later epoch, which takes a handover, a forced promotion or a
 * detachment. Has no side effects.
 *
 * @param units the units that have answered, the preferred primary first
 */
public record DecideStandby(
    String namespace, StandbyMemory state, List<StandbyNode> units, Instant now) {
  /**
   * After a handover, every released unit has all commits. The others only become its replicas
   * sooner.
   */
  private static final Duration WAIT_AFTER_HANDOVER = Duration.ofSeconds(2);

  /** After a disaster, a unit that is still applying logs may have more than the released ones. */
  private static final Duration WAIT_AFTER_DISASTER = Duration.ofMinutes(1);

  public Decision decide() {
    return promote().or(this::reseed).orElseGet(Decision.Nothing::new);
  }

  /** Whether a promotion has begun. */
  public boolean isPromoting() {
    return units.stream()
        .anyMatch(unit ->
            isReleased(unit)
                || (unit.isSuperseded()
                    && EnumSet.of(Promotion.PLANNED, Promotion.FORCED, Promotion.RESUMING)
                        .contains(unit.reply().promotion())));
  }

  /**
   * Whether a forced promotion must be withdrawn. It would otherwise take effect when the user
   * corrects the spec, and fence a healthy primary.
   */
  public boolean isPromotionRefused() {
    return !isPromoting() && units.stream().anyMatch(unit -> unit.reply().isPromotionRefused());
  }

  /** Whether the set may change its role at any moment. */
  public boolean isChanging() {
    return isPromoting()
        || units.stream().anyMatch(unit -> unit.reply().promotion() == Promotion.AGREED)
        || (state.handover().isPresent()
            && !units.isEmpty()
            && units.stream().noneMatch(StandbyNode::isSuperseded));
  }

  /** Whether the set has asked to take over, or does. */
  public boolean isPromotionRequested() {
    return units.stream()
        .anyMatch(unit ->
            unit.isSuperseded()
                && !EnumSet.of(Promotion.NONE, Promotion.DETACHING)
                    .contains(unit.reply().promotion()));
  }

  /** Whether the set is becoming independent. */
  public boolean isDetaching() {
    return isOfKind(Promotion.DETACHING);
  }

  boolean isOfKind(Promotion kind) {
    return units.stream()
        .anyMatch(
            unit -> (unit.isSuperseded() || isReleased(unit)) && unit.reply().promotion() == kind);
  }

  boolean isReleased(StandbyNode unit) {
    return (unit.is(Role.SOURCE) || unit.is(Role.LEAVING))
        && unit.reply().release().isPresent()
        && unit.epoch() > state.epoch()
        && units.stream().allMatch(other -> other.epoch() <= unit.epoch());
  }

  private Optional<Decision> promote() {
    return units.stream()
        .filter(this::isReleased)
        .max(Comparator.comparingLong(unit -> unit.reply().release().orElseThrow().rank()))
        .map(this::promote);
  }

  private Decision promote(StandbyNode best) {
    Release release = best.reply().release().orElseThrow();
    boolean isPlanned = best.reply().promotion() == Promotion.PLANNED;
    boolean lacksLogs = !isPlanned && release.isIncomplete();
    Optional<String> applying =
        units.stream()
            .filter(unit -> unit.isSuperseded() && unit.reply().position().isPresent())
            .map(StandbyNode::name)
            .findFirst();
    if (lacksLogs && applying.isPresent()) {
      return new Decision.WaitFor(
          "%s has applied the source's last logs, which %s may lack"
              .formatted(applying.get(), best.name()),
          Instant.MAX,
          "to give up those logs, run: upm stop %s -n %s".formatted(applying.get(), namespace));
    }
    Instant deadline = release.time().plus(isPlanned ? WAIT_AFTER_HANDOVER : WAIT_AFTER_DISASTER);
    if (now.isBefore(deadline) && units.stream().anyMatch(StandbyNode::isSuperseded)) {
      return new Decision.WaitFor(
          "all units have applied the source's last logs", deadline, "no action is needed");
    }
    Instant time = now.truncatedTo(ChronoUnit.SECONDS);
    String dataUntil =
        best.reply()
            .dataUntil()
            .map(Instant::toString)
            .orElse("the position " + best.reply().position().orElse("of its backup"));
    String message =
        switch (best.reply().promotion()) {
          case PLANNED -> "It took over at %s, with every commit.".formatted(time);
          case RESUMING -> "It resumed at %s, with its own data.".formatted(time);
          case DETACHING ->
              "It was detached at %s, with its source's commits up to %s."
                  .formatted(time, dataUntil);
          case FORCED, NONE, REQUESTED, AGREED ->
              "It was promoted at %s, with its source's commits up to %s."
                  .formatted(time, dataUntil);
        };
    if (lacksLogs) {
      message += " The source's archive may have later ones, which could not be read or applied.";
    }
    return new Decision.Remember(
        state.promoted(best, message),
        "%s becomes the primary. %s".formatted(best.name(), message));
  }

  /**
   * A set that is about to be promoted keeps its data, because its source may be lost during the
   * copy.
   */
  private Optional<Decision> reseed() {
    return units.stream()
        .filter(
            unit -> !isPromotionRequested() && unit.reply().divergence() == Divergence.RESEEDABLE)
        .findFirst()
        .map(unit ->
            new Decision.Call(
                unit.name(),
                StandbyProtocol.RESEED_ACTION,
                Map.of(),
                "reseed-" + Integer.toUnsignedString(unit.reply().position().hashCode()),
                unit.reply().follower().target() == FollowerStatus.Target.PASSED
                    ? "it has commits after spec.standbyOf.until"
                    : "it has commits that %s lacks".formatted(unit.peer())));
  }
}
