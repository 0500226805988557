package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.backup.Place;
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
    StandbyRecords records, String engine, ActionContext context, Instant now) {
  /** A forgotten request must not take the folder from a later owner. */
  private static final Duration REQUEST_LIFETIME = Duration.ofDays(1);

  /** Lets the unit's next backup take the folder over. */
  static void requestTakeover(Instance instance, String site, Instant now) {
    PropertyFiles.write(requestFile(instance), Map.of(site, now.toString()));
  }

  /**
   * Writes the record that is due.
   *
   * @param isLogBackup only such a backup registers in a folder that has no registrations
   * @throws PluginException of kind USER if the folder belongs to another set
   */
  void requireOwnership(boolean isLogBackup) {
    List<Place> listed = unlessRefused(records::listRegistrations).orElse(List.of());
    RegisteredSets sets = new RegistrationReader().read(records, listed, context);
    if (isLogBackup || !listed.isEmpty()) {
      sets =
          sets.withRemembered(
              next(sets).flatMap(record -> unlessRefused(() -> publish(record, listed))));
    }
    Path request = requestFile(context.instance());
    var advice = new FolderAdvice(records.set(), context.instance().identity());
    if (!sets.mayWrite()) {
      throw PluginException.user(advice.forNonOwner(sets));
    }
    if (!listed.isEmpty()) {
      FileWork.run(request + " can't be deleted", () -> Files.deleteIfExists(request));
    }
  }

  private Optional<SetRegistration> next(RegisteredSets sets) {
    String setId = StandbyCodec.decodeSetId(context.instance().settings()).orElse("");
    var decide = new DecideOwnership(sets, site(), setId, /* isScheduled= */ true, now);
    Duration waited = Duration.between(sets.own().map(SetRegistration::time).orElse(now), now);
    return isTakeoverRequested()
        ? Optional.of(decide.takeOver(/* epoch= */ 0))
        : decide.next(waited, /* usedSince= */ Optional.empty());
  }

  private SetRegistration publish(SetRegistration record, List<Place> listed) {
    records.publish(record, engine, context);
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
