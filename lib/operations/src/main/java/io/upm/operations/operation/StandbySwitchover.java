package io.upm.operations.operation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.StandbyOfSpec;
import io.upm.api.StandbyReasons;
import io.upm.api.UnitSet;
import io.upm.operations.status.UnitSetRole;
import io.upm.records.standby.FollowedSource;
import io.upm.records.standby.StandbyCodec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A planned switchover from a set to its standby. It does no I/O. The two patches are safe in any
 * order and alone, because the sets agree on the handover through their bucket.
 *
 * @param sourceFolder the {@link StandbyOfSpec#folderOf folder} of the source
 */
public record StandbySwitchover(
    UnitSet source, String sourceFolder, UnitSet standby, String standbyFolder) {
  /**
   * Returns a set's condition {@code Standby}, if it has or had anything to do with another set.
   */
  public static Optional<Condition> conditionOf(UnitSet set) {
    return new UnitSetRole(set).condition();
  }

  /**
   * Returns what each unit that has answered follows, from a topology's {@code status.topology}.
   */
  public static List<FollowedSource> followedSources(JsonNode units) {
    return units
        .valueStream()
        .map(unit ->
            unit.propertyStream()
                .filter(field -> !field.getValue().isNull())
                .collect(Collectors.toMap(Map.Entry::getKey, field -> field.getValue().asText())))
        .flatMap(fields -> StandbyCodec.decodeStatus(fields).stream())
        .toList();
  }

  /** Whether a set was observed to be a standby, or to be fenced. */
  public static boolean isStandby(UnitSet set) {
    return Conditions.isTrue(conditions(set), ConditionTypes.STANDBY);
  }

  /** Whether a set is a standby, or is being seeded as one. */
  public static boolean isOrBecomesStandby(UnitSet set) {
    return new UnitSetRole(set).isOrBecomesStandby();
  }

  /** Whether both specs ask for the switchover. */
  public boolean isRequested() {
    return names(source, standbyFolder)
        && standby.getSpec().standbyOf() == null
        && !new UnitSetRole(standby).isOrBecomesDetached()
        // A detached set still names its previous source, which is not its standby.
        && (isStandby(standby) || !new UnitSetRole(source).isOrBecomesDetached());
  }

  /** Returns why the switchover can't start. One that was started can be requested again. */
  public Optional<String> obstacle() {
    Optional<String> detached = new UnitSetRole(standby).takeoverObstacle();
    if (detached.isPresent() || isRequested()) {
      return detached;
    }
    if (isStandby(source)) {
      return Optional.of(
          "%s is not the primary. %s"
              .formatted(nameOf(source), messageOf(source, ConditionTypes.STANDBY)));
    }
    if (names(standby, sourceFolder) && conditionOf(standby).isEmpty()) {
      return Optional.of(
          "The standby %s has not started to follow yet. %s"
              .formatted(nameOf(standby), messageOf(standby, ConditionTypes.READY)));
    }
    if (!isStandby(standby)
        || (standby.getSpec().standbyOf() != null && !names(standby, sourceFolder))) {
      return Optional.of(
          "The target %s is not a running standby of this set. A standby has spec.standbyOf.source: %s"
              .formatted(nameOf(standby), sourceFolder));
    }
    return unready("source", source).or(() -> unready("standby", standby));
  }

  /**
   * Returns the merge patch for the source.
   *
   * @param address where the old source can stream from the new one
   */
  public ObjectNode sourcePatch(Optional<String> address) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    ObjectNode field = patch.putObject("spec").putObject("standbyOf").put("source", standbyFolder);
    // An abandoned request may have left the settings for another standby.
    StandbyOfSpec previous = source.getSpec().standbyOf();
    if (previous != null) {
      field.putNull("delay").putNull("address");
      if (previous.hold() != null || previous.until() != null || previous.detach() != null) {
        field.putNull("hold").putNull("until").putNull("detach");
      }
    }
    address.ifPresent(value -> field.put("address", value));
    return patch;
  }

  /** Returns the merge patch for the standby. */
  public static ObjectNode standbyPatch() {
    return Patches.specField("standbyOf", JsonNodeFactory.instance.nullNode());
  }

  /** Returns what the switchover waits for; empty once both sets are ready in their new roles. */
  public Optional<String> awaited() {
    if (!isStandby(source)) {
      return unready("standby", standby)
          .or(() ->
              Optional.of(
                  conditionOf(source)
                      .filter(one -> !one.getReason().equals(StandbyReasons.SOURCE))
                      .map(one -> "The source reports: " + one.getMessage())
                      .orElse("The source has not seen the request yet.")));
    }
    return isStandby(standby)
        ? Optional.of("The source has stopped its writes, and the standby is taking over.")
        : unready("new primary", standby).or(() -> unready("new standby", source));
  }

  private static Optional<String> unready(String role, UnitSet set) {
    return Conditions.isTrue(conditions(set), ConditionTypes.READY)
        ? Optional.empty()
        : Optional.of(
            "The %s %s is not ready: %s"
                .formatted(role, nameOf(set), messageOf(set, ConditionTypes.READY)));
  }

  /** Whether {@code spec.standbyOf} has this folder. */
  public static boolean names(UnitSet set, String folder) {
    StandbyOfSpec field = set.getSpec().standbyOf();
    return field != null && field.sourceFolder().equals(folder);
  }

  private static String nameOf(UnitSet set) {
    return set.getMetadata().getNamespace() + "/" + set.getMetadata().getName();
  }

  private static String messageOf(UnitSet set, String type) {
    return Conditions.find(conditions(set), type)
        .map(Condition::getMessage)
        .orElse("It has no status.");
  }

  private static List<Condition> conditions(UnitSet set) {
    return set.getStatus() == null ? List.of() : set.getStatus().conditions();
  }
}
