package io.upm.runtime.upgrade;

import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.api.Upgrade;
import io.upm.api.UpgradeProgressStatus;
import io.upm.api.UpgradeProgressStatus.Phase;
import io.upm.api.UpgradeProgressStatus.ReplicationStatus;
import io.upm.api.UpgradeProgressStatus.ReplicationStatus.State;
import io.upm.api.UpgradeSpec;
import io.upm.api.UpgradeSpec.Stage;
import java.util.ArrayList;
import java.util.List;

/** Derives the message, the conditions and the way back of an Upgrade. Has no side effects. */
record UpgradeReport(UpgradeObservation observed) {

  /**
   * @param decided its message is only a detail, which may be empty
   */
  UpgradeProgressStatus complete(UpgradeProgressStatus decided) {
    long generation = upgrade().getMetadata().getGeneration();
    UpgradeProgressStatus status =
        decided.with(next -> {
          next.observedGeneration = generation;
          next.reversible = isReversible(decided);
          if (decided.refusal() != null && decided.refusal().generation() != generation) {
            next.refusal = null;
          }
        });
    String message = describe(status);
    return status.with(next -> {
      next.message = message;
      next.conditions =
          Conditions.merge(
              status.conditions(), conditions(status, message), generation, observed.now());
    });
  }

  /** A detached set can catch up again until its version changes. */
  private boolean isReversible(UpgradeProgressStatus status) {
    if (observed.original().filter(side -> !side.spec().hasVersion(spec().version())).isEmpty()) {
      return false;
    }
    ReplicationStatus link = status.replication();
    return status.writer().equals(spec().unitSet())
        || link == null
        || link.state() == State.FOLLOWING;
  }

  private List<DesiredCondition> conditions(UpgradeProgressStatus status, String message) {
    Phase phase = status.phase();
    boolean isReached =
        phase == Phase.REHEARSED
            || phase == Phase.SUCCEEDED
            || (phase == Phase.FOLLOWING
                && !upgrade().isMarkedForDeletion()
                && spec().stage() != Stage.FINISH
                && status
                    .writer()
                    .equals(
                        spec().stage() == Stage.CUTOVER ? upgrade().copyName() : spec().unitSet())
                && status.replication() != null
                && status.replication().state() == State.FOLLOWING);
    var all = new ArrayList<DesiredCondition>();
    // The lag changes all the time, and would cause an event each time.
    all.add(
        isReached
            ? DesiredCondition.is(
                ConditionTypes.READY,
                "StageReached",
                "%s takes the writes.".formatted(status.writer()))
            : DesiredCondition.not(
                ConditionTypes.READY,
                phase == Phase.FAILED ? "Failed" : "InProgress",
                "The stage of the spec is not reached. See status.message."));
    if (phase == Phase.SUCCEEDED) {
      all.add(DesiredCondition.is(UpgradeProgressStatus.COMPLETE, "Succeeded", message));
    } else if (phase == Phase.FAILED) {
      all.add(DesiredCondition.is(UpgradeProgressStatus.FAILED, "Failed", message));
    }
    return all;
  }

  private String describe(UpgradeProgressStatus status) {
    String set = spec().unitSet();
    String copy = upgrade().copyName();
    String other = status.writer().equals(set) ? copy : set;
    String step =
        switch (status.phase()) {
          case CHECKING -> "Checking " + set;
          case PUBLISHING -> "Freezing the schema of %s, and keeping its changes".formatted(set);
          case RESTORING -> "Restoring the copy " + copy;
          case PREPARING -> "Preparing the upgrade of " + copy;
          case CONVERTING -> "Upgrading %s to %s".formatted(copy, spec().version());
          case VERIFYING -> "Checking the data of " + copy;
          case REHEARSED ->
              "The rehearsal has passed, and %s runs %s".formatted(copy, spec().version());
          case EXPANDING -> "Giving %s the replicas and backups of %s".formatted(copy, set);
          case FOLLOWING -> describeLink(status, other);
          case PREPARING_MOVE -> "Preparing %s for the writes".formatted(other);
          case HOLDING, FENCING -> "Moving the writes to " + other;
          case OPENING -> "Opening %s for writes".formatted(status.writer());
          case DETACHING ->
              "Preparing the upgrade of %s, while %s takes the writes".formatted(set, copy);
          case AWAITING_VERSION ->
              "Set spec.version of %s to %s%s, which ends the way back"
                  .formatted(
                      set,
                      spec().version(),
                      spec().image() == null ? "" : " and spec.image to " + spec().image());
          case FINISHING ->
              "Upgrading %s to %s, while %s takes the writes"
                  .formatted(set, spec().version(), copy);
          case CLEANING_UP -> "Cleaning up";
          case SUCCEEDED ->
              upgrade().rehearses()
                  ? "The rehearsal has passed."
                  : "%s runs %s, and takes the writes.".formatted(set, spec().version());
          case FAILED ->
              "%s. %s"
                  .formatted(
                      Conditions.withoutPeriod(String.valueOf(status.failure())),
                      status.writer().equals(set)
                          ? "No data were changed."
                          : "UnitSet %s has the data, and is kept.".formatted(copy));
        };
    if (status.message().isEmpty()) {
      return step;
    }
    return step + (status.phase() == Phase.FOLLOWING ? " " : ": ") + status.message();
  }

  private static String describeLink(UpgradeProgressStatus status, String other) {
    ReplicationStatus link = status.replication();
    String state =
        link == null
            ? "%s is starting to follow.".formatted(other)
            : link.message() != null
                ? "%s: %s.".formatted(other, Conditions.withoutPeriod(link.message()))
                : "%s follows with a lag of %d ms.".formatted(other, link.lagMillis());
    return "%s takes the writes. %s%s"
        .formatted(
            status.writer(),
            state,
            status.refusal() == null
                ? ""
                : " The last attempt has failed: %s."
                    .formatted(Conditions.withoutPeriod(status.refusal().message())));
  }

  private Upgrade upgrade() {
    return observed.upgrade();
  }

  private UpgradeSpec spec() {
    return upgrade().getSpec();
  }
}
