package io.upm.plugin.kit.ownership;

import io.upm.plugin.kit.archive.LogArchiveSettings;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.SourceParameters;
import io.upm.plugin.kit.folder.FolderRecords;
import io.upm.plugin.kit.ownership.SetRegistration.Cadence;
import io.upm.plugin.kit.ownership.SetRegistration.State;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.store.ObjectStore;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Keeps a copy of a set from changing the original's backup folder. It reads the registrations from
 * the bucket, so it also holds before an agent's first round, and while the server is stopped.
 * Thread-safe.
 */
public final class FolderGuard {
  /** A listing for each log would raise the cost of archiving. */
  private static final Duration PERMIT_DURATION = Duration.ofMinutes(1);

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(3);

  private final RegistrationReader reader = new RegistrationReader();
  private Optional<LogArchiveSettings> permitted = Optional.empty();
  private Instant permittedAt = Instant.EPOCH;

  /**
   * An archiver calls this before it writes.
   *
   * @throws PluginException if the folder belongs to another set, or that can't be checked
   */
  public synchronized void checkArchiving(LogArchiveSettings settings, AgentContext agent) {
    Instant now = agent.clock().instant();
    if (RegistrationReader.siteOf(settings.instance()).isEmpty()
        || (permitted.equals(Optional.of(settings))
            && Duration.between(permittedAt, now).abs().compareTo(PERMIT_DURATION) < 0)) {
      return;
    }
    Place folder = settings.backupLocation();
    var records = new FolderRecords(folder, settings.store(agent));
    RegisteredSets sets = read(records, settings.mountedSecret(agent));
    if (!sets.mayWrite()) {
      throw PluginException.user("this set doesn't own the backup folder " + folder);
    }
    permitted = Optional.of(settings).filter(_ -> sets.owner().isPresent());
    permittedAt = now;
  }

  /**
   * Waits while it is undecided whether the set takes its folder over. The unit must be one that
   * {@link #isRegisteredByAgent}.
   *
   * @throws PluginException of kind USER if the folder belongs to another set
   */
  void awaitBackup(
      Place folder, Supplier<ObjectStore> bucket, ActionContext context, InstantSource clock) {
    var records = FolderRecords.forAction(folder, bucket.get());
    Instant deadline = clock.instant().plus(Cadence.CONTINUOUS.answerTimeout().multipliedBy(2));
    for (RegisteredSets sets = read(records, context);
        !sets.mayWrite();
        sets = read(records, context)) {
      String advice = new FolderAdvice(folder, context.instance().identity()).forNonOwner(sets);
      if (sets.is(State.COPY)
          || context.cancelled()
          || Thread.currentThread().isInterrupted()
          || clock.instant().isAfter(deadline)) {
        throw PluginException.user(advice);
      }
      context.progress(new Progress(0, 0, "waiting for the previous owner of " + folder));
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
  }

  /**
   * Checks a deletion, which any unit of the owner's cluster may run.
   *
   * @throws PluginException of kind USER if the folder may belong to a set in another cluster
   */
  public void checkDeletion(SourceParameters backup, ActionContext context) {
    if (RegistrationReader.siteOf(context.instance()).isEmpty()) {
      return;
    }
    Place parent = Place.of("source", backup.source()).parent();
    ObjectStore store = backup.store(context);
    checkDeletionIn(parent, store, context);
    // Dumps of single databases are in this subfolder, but a set may have that name too.
    if (parent.prefix().endsWith("/databases/")) {
      checkDeletionIn(parent.parent(), store, context);
    }
  }

  private void checkDeletionIn(Place folder, ObjectStore store, ActionContext context) {
    var records = FolderRecords.forAction(folder, store);
    RegisteredSets sets = read(records, context);
    if (!sets.mayDelete()) {
      var unit = context.instance().identity();
      if (sets.mayWrite()
          && ("/" + folder.prefix()).endsWith("/%s/%s/".formatted(unit.namespace(), unit.set()))) {
        throw PluginException.user(new FolderAdvice(folder, unit).forPausedRetention());
      }
      throw PluginException.user(
          "Nothing is deleted in %s, because it belongs to a set in another cluster. Delete only the Backup object. If no set uses that folder any more, you can instead delete %s in the bucket."
              .formatted(folder, records.registrationsFolder()));
    }
  }

  private synchronized RegisteredSets read(FolderRecords records, ActionContext secret) {
    return reader
        .read(records, records.listRegistrations(), secret)
        .withRemembered(remembered(records.set(), secret).flatMap(RegistrationFile::own));
  }

  /** Returns the id of the set that owns a folder, if its ownership is confirmed. */
  public static Optional<String> confirmedOwnerOf(FolderRecords records, ActionContext secret) {
    return new RegistrationReader()
        .read(records, records.listRegistrations(), secret)
        .owner()
        .filter(SetRegistration::isConfirmedOwner)
        .map(SetRegistration::setId);
  }

  /** Whether the unit's {@link OwnershipRounds} keep it registered in a folder. */
  static boolean isRegisteredByAgent(Place folder, ActionContext context) {
    return remembered(folder, context).isPresent();
  }

  private static Optional<RegistrationFile> remembered(Place folder, ActionContext context) {
    return RegistrationFile.read(context.instance()).filter(file -> file.folder().equals(folder));
  }
}
