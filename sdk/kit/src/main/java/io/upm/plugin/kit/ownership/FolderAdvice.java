package io.upm.plugin.kit.ownership;

import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.ownership.SetRegistration.Cadence;
import io.upm.spi.instance.Instance;
import java.time.Duration;

/** The messages about a backup folder that two sets use. */
record FolderAdvice(Place folder, Instance.Identity identity) {
  String forNonOwner(RegisteredSets sets) {
    String owner =
        sets.owner()
            .map(one ->
                sets.unauthenticated().contains(one)
                    ? "a set without this set's encryption key"
                    : describe(one))
            .orElse("a set in another cluster");
    String command = takeoverCommand();
    boolean hasLogs = sets.own().stream().allMatch(own -> own.cadence() != Cadence.FULL_BACKUPS);
    if (sets.is(SetRegistration.State.COPY)) {
      return "The backup folder %s belongs to %s. This set takes no backups%s. Give its BackupStore a spec.prefix of its own. If this set replaces the other one, run: %s"
          .formatted(
              folder, owner, hasLogs ? ", and its unarchived logs fill its volumes" : "", command);
    }
    Duration timeout = DecideOwnership.answerTimeout(sets);
    return "The backup folder %s was used by %s. This set %s, and takes the folder over unless that set answers within %s. If that set is gone for good, you can run: %s"
        .formatted(
            folder,
            owner,
            hasLogs ? "keeps its logs" : "takes no backups yet",
            timeout.toDays() > 0 ? timeout.toDays() + " days" : timeout.toMinutes() + " minutes",
            command);
  }

  String forPausedRetention() {
    return "Nothing is deleted in %s, because another set has used that folder, and may still need its backups. If that set still exists, give this set's BackupStore a spec.prefix of its own. If it is gone for good, run: %s"
        .formatted(folder, takeoverCommand());
  }

  private String takeoverCommand() {
    return "upm run %s %s -n %s"
        .formatted(identity.unit(), TakeOverFolder.NAME, identity.namespace());
  }

  String forOwner(SetRegistration copy) {
    return "This set owns the backup folder %s, but %s is configured with it too, and gets no backups. Give that set's BackupStore a spec.prefix of its own."
        .formatted(folder, describe(copy));
  }

  /** It quotes nothing from the record, which anyone may have written. */
  String forUnauthenticated() {
    return "A set without this set's encryption key has registered in the backup folder %s. Give that set's BackupStore a spec.prefix of its own. If there is no such set, replace the bucket's access key."
        .formatted(folder);
  }

  private static String describe(SetRegistration other) {
    return "a set in another cluster (UID %s)".formatted(other.setId());
  }
}
