package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** The steps that come before a unit gets another version or image. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record UpgradeStatus(
    @JsonPropertyDescription("The target version.") String version,
    @JsonPropertyDescription("The target image.") @Nullable String image,
    @JsonPropertyDescription("Hash of the Pod template and the parameters that are checked.")
        @Nullable String inputs,
    @JsonPropertyDescription("The id in the annotation upm.io/check-upgrade that this answers.")
        @Nullable String request,
    @JsonPropertyDescription(
            "Checking: the check runs. Failed: the check or the backup has failed. NeedsConsent:"
                + " the upgrade is irreversible, and the set has no spec.backup. BackingUp: the"
                + " backup before an irreversible upgrade runs. Passed: the rollout may go on.")
        Phase phase,
    @JsonPropertyDescription("What is awaited, why it has failed, or what the check has noticed.")
        @Nullable String message,
    @JsonPropertyDescription("When the last check or backup ended.") @Nullable String checkedAt,
    @JsonPropertyDescription("Whether the previous version can't open the data afterwards.")
        boolean irreversible,
    @JsonPropertyDescription("The Backup that was taken before the upgrade.")
        @Nullable String backup) {

  /** The phases of an upgrade's preparation. */
  public enum Phase {
    @JsonProperty("Checking")
    CHECKING,
    @JsonProperty("Failed")
    FAILED,
    @JsonProperty("NeedsConsent")
    NEEDS_CONSENT,
    @JsonProperty("BackingUp")
    BACKING_UP,
    @JsonProperty("Passed")
    PASSED
  }

  /** Says how to return to the Backup that was taken before a set's upgrade. */
  public static String describeBackup(String backup, UnitSet set) {
    return "Backup %1$s has the data from before the upgrade, and is kept until you delete it. To restore it, run: upm restore NEW --from %2$s --backup %1$s -n %3$s"
        .formatted(backup, set.getMetadata().getName(), set.getMetadata().getNamespace());
  }

  /** Returns a copy in another phase. */
  public UpgradeStatus in(Phase next, @Nullable String reason) {
    return new UpgradeStatus(
        version, image, inputs, request, next, reason, checkedAt, irreversible, backup);
  }

  /** Returns a copy whose check or backup ended at this time. */
  public UpgradeStatus endedAt(String time) {
    return new UpgradeStatus(
        version, image, inputs, request, phase, message, time, irreversible, backup);
  }

  public UpgradeStatus withBackup(@Nullable String name) {
    return new UpgradeStatus(
        version, image, inputs, request, phase, message, checkedAt, irreversible, name);
  }
}
