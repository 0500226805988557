package io.upm.runtime.topology.standby;

import io.upm.spi.topology.Decision;
import io.upm.spi.topology.StandbyProtocol;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides for a standby, in place of its topology manager. It returns the set to that manager only
 * when a unit was released at a later epoch, which takes a handover or a forced promotion. Has no
 * side effects.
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
                    && unit.value(StandbyProtocol.PROMOTION)
                        .filter(kind -> kind.equals("planned") || kind.equals("forced"))
                        .isPresent()));
  }

  /** Whether the set may change its role at any moment. */
  public boolean isChanging() {
    return isPromoting()
        || units.stream()
            .anyMatch(unit -> unit.value(StandbyProtocol.PROMOTION).equals(Optional.of("agreed")))
        || (!state.handover().isEmpty()
            && !units.isEmpty()
            && units.stream().noneMatch(StandbyNode::isSuperseded));
  }

  /** Whether the set has asked to take over, or does. */
  public boolean isPromotionRequested() {
    return units.stream()
        .anyMatch(unit -> unit.isSuperseded() && unit.value(StandbyProtocol.PROMOTION).isPresent());
  }

  boolean isReleased(StandbyNode unit) {
    return (unit.is(StandbyProtocol.SOURCE) || unit.is(StandbyProtocol.LEAVING))
        && unit.value(StandbyProtocol.RANK).isPresent()
        && unit.epoch() > state.epoch()
        && units.stream().allMatch(other -> other.epoch() <= unit.epoch());
  }

  private Optional<Decision> promote() {
    return units.stream()
        .filter(this::isReleased)
        .max(Comparator.comparingLong(unit -> unit.number(StandbyProtocol.RANK).orElseThrow()))
        .map(this::promote);
  }

  private Decision promote(StandbyNode best) {
    boolean isPlanned = best.value(StandbyProtocol.PROMOTION).equals(Optional.of("planned"));
    boolean lacksLogs = !isPlanned && best.value(StandbyProtocol.INCOMPLETE).isPresent();
    Optional<String> applying =
        units.stream()
            .filter(unit -> unit.isSuperseded() && unit.value(StandbyProtocol.POSITION).isPresent())
            .map(StandbyNode::name)
            .findFirst();
    if (lacksLogs && applying.isPresent()) {
      return new Decision.WaitFor(
          "%s has applied the source's last logs, which %s may lack"
              .formatted(applying.get(), best.name()),
          Instant.MAX,
          "to give up those logs, run: upm stop %s -n %s".formatted(applying.get(), namespace));
    }
    Instant deadline =
        Instant.parse(best.value(StandbyProtocol.RELEASED_AT).orElseThrow())
            .plus(isPlanned ? WAIT_AFTER_HANDOVER : WAIT_AFTER_DISASTER);
    if (now.isBefore(deadline) && units.stream().anyMatch(StandbyNode::isSuperseded)) {
      return new Decision.WaitFor(
          "all units have applied the source's last logs", deadline, "no action is needed");
    }
    Instant time = now.truncatedTo(ChronoUnit.SECONDS);
    String message =
        isPlanned
            ? "It took over at %s, with every commit.".formatted(time)
            : "It was promoted at %s, with its source's commits up to %s."
                .formatted(
                    time,
                    best.number(StandbyProtocol.DATA_UNTIL)
                        .map(seconds -> Instant.ofEpochSecond(seconds).toString())
                        .orElse(
                            "the position "
                                + best.value(StandbyProtocol.POSITION).orElse("of its backup")));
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
        .filter(unit ->
            !isPromotionRequested()
                && unit.value(StandbyProtocol.DIVERGED).equals(Optional.of("true")))
        .findFirst()
        .map(unit ->
            new Decision.Call(
                unit.name(),
                StandbyProtocol.RESEED_ACTION,
                Map.of(),
                "reseed-"
                    + Integer.toUnsignedString(unit.value(StandbyProtocol.POSITION).hashCode()),
                "it has commits that %s lacks".formatted(unit.peer())));
  }
}
