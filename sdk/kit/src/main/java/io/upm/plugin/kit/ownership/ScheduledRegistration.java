package io.upm.plugin.kit.ownership;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.PropertyFiles;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.folder.FolderRecords;
import io.upm.plugin.kit.ownership.SetRegistration.Cadence;
import io.upm.records.standby.FolderCodec;
import io.upm.records.standby.StandbyCodec;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.Instance;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Registers a set that doesn't archive continuously. Its agents have the bucket's keys only during
 * a backup, so each backup takes one step of {@link DecideOwnership}.
 */
record ScheduledRegistration(
    FolderRecords records, String engine, ActionContext context, Instant now) {
  /** A forgotten request must not take the folder from a later owner. */
  private static final Duration REQUEST_LIFETIME = Duration.ofDays(1);

  /** Lets the unit's next backup take the folder over. */
  static void requestTakeover(Instance instance, Instant now) {
    String site =
        RegistrationReader.siteOf(instance)
            .orElseThrow(() ->
                PluginException.user(
                    "This unit can't register in a backup folder. That needs a later runtime."));
    PropertyFiles.write(requestFile(instance), Map.of(site, now.toString()));
  }

  /**
   * Writes the record that is due.
   *
   * @param isLogBackup whether the backup continues the previous one, as frequent ones do
   * @throws PluginException of kind USER if the folder belongs to another set
   */
  void requireOwnership(boolean isLogBackup) {
    List<Place> listed = unlessRefused(records::listRegistrations).orElse(List.of());
    RegisteredSets found = new RegistrationReader().read(records, listed, context);
    RegisteredSets sets =
        found.withRemembered(
            next(found, isLogBackup)
                .flatMap(record -> unlessRefused(() -> publish(record, listed))));
    Path request = requestFile(context.instance());
    var advice = new FolderAdvice(records.set(), context.instance().identity());
    if (!sets.mayWrite()) {
      throw PluginException.user(advice.forNonOwner(sets));
    }
    FileWork.run(request + " can't be deleted", () -> Files.deleteIfExists(request));
  }

  private Optional<SetRegistration> next(RegisteredSets sets, boolean isLogBackup) {
    String setId = StandbyCodec.decodeSetId(context.instance().settings()).orElse("");
    boolean takesLogBackups =
        isLogBackup || sets.own().filter(own -> own.cadence() == Cadence.LOG_BACKUPS).isPresent();
    var decide =
        new DecideOwnership(
            sets, site(), setId, takesLogBackups ? Cadence.LOG_BACKUPS : Cadence.FULL_BACKUPS, now);
    Duration waited = Duration.between(sets.own().map(SetRegistration::time).orElse(now), now);
    return isTakeoverRequested()
        ? Optional.of(decide.takeOver(/* epoch= */ 0))
        : decide.next(waited, usedSince(sets));
  }

  /**
   * A copy may have registered before an original that was upgraded later. The original then finds
   * backups that are newer than its Unit and older than the copy.
   */
  private Optional<Instant> usedSince(RegisteredSets sets) {
    return FolderCodec.decodeUnitCreation(context.instance().settings())
        .filter(_ -> sets.own().isEmpty())
        .filter(created ->
            sets.owner().stream()
                .allMatch(owner ->
                    records.hasBackupBetween(created, Instant.ofEpochMilli(owner.rank()))));
  }

  private SetRegistration publish(SetRegistration record, List<Place> listed) {
    record.publish(records, engine, context);
    FolderOwnership.removeOutdated(records, site(), listed);
    return record;
  }

  /** Backups must go on under a bucket policy that allows only their own folder. */
  private <T> Optional<T> unlessRefused(Supplier<T> request) {
    try {
      return Optional.of(request.get());
    } catch (PluginException e) {
      if (e.kind() != PluginException.Kind.USER) {
        throw e;
      }
      context.log("Warning: the set can't register in its backup folder: " + e.getMessage());
      return Optional.empty();
    }
  }

  /** A request that came from another site with a snapshot doesn't count. */
  private boolean isTakeoverRequested() {
    return Optional.of(requestFile(context.instance()))
        .filter(Files::exists)
        .map(file -> PropertyFiles.read(file).get(site()))
        .filter(time -> Instant.parse(time).plus(REQUEST_LIFETIME).isAfter(now))
        .isPresent();
  }

  private String site() {
    return RegistrationReader.siteOf(context.instance()).orElseThrow();
  }

  private static Path requestFile(Instance instance) {
    return instance.layout().data().resolve("backup-folder-takeover.properties");
  }
}
