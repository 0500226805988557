package io.upm.operations.operation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Names;
import io.upm.api.StandbyOfSpec;
import io.upm.api.StandbyReasons;
import io.upm.api.UnitSet;
import io.upm.operations.Fields;
import io.upm.operations.ViewException;
import io.upm.operations.operation.TopologyFinder.Found;
import io.upm.operations.status.UnitSetRole;
import io.upm.records.standby.FollowedSource;
import io.upm.records.standby.FollowerStatus;
import io.upm.records.standby.FollowerStatus.Liveness;
import io.upm.records.standby.FollowerStatus.Target;
import io.upm.records.standby.StandbySettings;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares what a standby's spec asks for with what its agents report. Each {@code awaited} method
 * returns a progress message, or empty when the state is reached. It does no I/O.
 *
 * @param topology empty while the set has none, as during its seeding
 */
public record StandbyObservation(UnitSet set, Optional<Found> topology) {
  private static final JsonMapper JSON = new JsonMapper();

  public static boolean isStandby(Found topology) {
    return "standby".equals(Fields.at(topology.object(), "status", "facts", "standby.role"));
  }

  public boolean hasStandbyTopology() {
    return topology.filter(StandbyObservation::isStandby).isPresent();
  }

  public UnitSetRole role() {
    return new UnitSetRole(set);
  }

  /** Returns the folder of the set that this one follows, or was fenced by. */
  public String source() {
    return followed()
        .map(FollowedSource::folder)
        .findFirst()
        .or(() -> role().field().map(StandbyOfSpec::sourceFolder))
        .orElse("another set");
  }

  /** Returns empty if no unit knows. One unit that sees the source alive is enough. */
  public Optional<Boolean> isSourceAlive() {
    return followers()
        .map(FollowerStatus::source)
        .filter(source -> source == Liveness.ALIVE || source == Liveness.SILENT)
        .map(Liveness.ALIVE::equals)
        .reduce(Boolean::logicalOr);
  }

  public Optional<Long> epoch() {
    return followed().map(FollowedSource::epoch).max(Long::compare);
  }

  public Optional<Instant> dataUntil() {
    return followed().flatMap(unit -> unit.dataUntil().stream()).max(Instant::compareTo);
  }

  /** Returns the spec's time, or {@link StandbySettings#HOLD}. */
  public Optional<Instant> desiredUntil() {
    return role().isHeld()
        ? Optional.of(StandbySettings.HOLD)
        : role().field().flatMap(UnitSetRole::untilTime);
  }

  /** The agents remember their time when {@code spec.standbyOf} is removed. */
  public Optional<Instant> reportedUntil() {
    return followers().flatMap(unit -> unit.until().stream()).findFirst();
  }

  public String primary() {
    return status("source").asText("");
  }

  public String message() {
    return status("message").asText("%s has not started yet.".formatted(role().name()));
  }

  public String roleMessage() {
    return StandbySwitchover.conditionOf(set).map(Condition::getMessage).orElse("");
  }

  /** Returns why a change of the spec doesn't reach the units for now. */
  public Optional<String> suspension() {
    boolean isPaused = set.getSpec().pause();
    return Optional.of(
            "%s is %s, so the change takes effect only after: %s"
                .formatted(
                    role().name(),
                    isPaused ? "paused" : "hibernated",
                    role().command(isPaused ? "resume" : "start")))
        .filter(_ -> isPaused || set.getSpec().hibernate());
  }

  public void requireValidSpec() {
    Optional.ofNullable(set.getStatus())
        .filter(status ->
            Objects.equals(status.observedGeneration(), set.getMetadata().getGeneration()))
        .flatMap(status -> Conditions.find(status.conditions(), ConditionTypes.VALID))
        .filter(valid -> Conditions.FALSE.equals(valid.getStatus()))
        .ifPresent(invalid -> {
          throw refusal(
              "The spec of %s is not applied: %s".formatted(role().name(), invalid.getMessage()));
        });
  }

  /**
   * Checks that the runtime has not withdrawn a forced promotion, as it does with a refused one.
   */
  public void requirePromotionRequested() {
    boolean isWithdrawn =
        hasStandbyTopology()
            && !status("ready").asBoolean()
            && !role().hasReason(StandbyReasons.PROMOTING)
            && !topology
                .orElseThrow()
                .object()
                .getMetadata()
                .getAnnotations()
                .containsKey(Names.ANNOTATION_PROMOTE_STANDBY);
    if (isWithdrawn) {
      throw refusal(
          "%s was not promoted, and the request is withdrawn. It no longer has spec.standbyOf. It reports: %s"
              .formatted(role().name(), message()));
    }
  }

  /** Checks that the spec still has the values of a merge patch. */
  public void requireNotReverted(JsonNode patch) {
    JsonNode now = JSON.valueToTree(set);
    if (!Patches.mergeInto(now.deepCopy(), patch).equals(now)) {
      throw refusal(
          "Another user or a GitOps tool has changed spec.standbyOf of %s meanwhile. See: %s"
              .formatted(role().name(), role().command("status")));
    }
  }

  /**
   * Awaits that each unit that answers has received this time, or none.
   *
   * @throws ViewException if one has applied later commits
   */
  public Optional<String> awaitedEcho(Optional<Instant> until) {
    if (epoch().isEmpty() || !followers().allMatch(unit -> unit.until().equals(until))) {
      return Optional.of("until the units confirm spec.standbyOf; " + message());
    }
    if (until.filter(StandbySettings.HOLD::isBefore).isPresent()
        && followers().anyMatch(unit -> unit.target() == Target.PASSED)) {
      throw refusal(
          "%1$s already has commits after %2$s. It stays a standby, and is held until you choose a later time or run: %3$s. To get that state from a backup, run: %4$s --until %2$s"
              .formatted(
                  role().name(),
                  until.orElseThrow(),
                  role().command("standby resume"),
                  role().command("standby detach")));
    }
    return Optional.empty();
  }

  /** Awaits that all units have stopped. One that doesn't answer may still be applying commits. */
  public Optional<String> awaitedStop(Instant until) {
    boolean haveStopped =
        followers().filter(unit -> unit.target() != Target.NOT_REACHED).count()
            == status("topology").size();
    return awaitedEcho(Optional.of(until))
        .or(() -> Optional.of(message()).filter(_ -> !haveStopped));
  }

  public Optional<String> awaitedFollowing() {
    if (role().isDetached()) {
      return Optional.of("until %s stops its writes".formatted(role().name()));
    }
    boolean follows =
        role().hasReason(StandbyReasons.FOLLOWING)
            && hasStandbyTopology()
            && status("ready").asBoolean();
    return Optional.of(message()).filter(_ -> !follows);
  }

  private Stream<FollowerStatus> followers() {
    return followed().map(FollowedSource::follower);
  }

  private Stream<FollowedSource> followed() {
    return StandbySwitchover.followedSources(status("topology")).stream();
  }

  private JsonNode status(String field) {
    return topology
        .map(found -> Fields.at(found.object(), "status", field))
        .<JsonNode>map(JSON::valueToTree)
        .orElseGet(JSON::missingNode);
  }

  private static ViewException refusal(String message) {
    return new ViewException(ViewException.Kind.REFUSED, message);
  }
}
