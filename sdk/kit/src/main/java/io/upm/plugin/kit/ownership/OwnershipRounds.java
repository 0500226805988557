package io.upm.plugin.kit.ownership;

import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.folder.ArchivingUnit;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Instance;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link FolderOwnership} of a unit's current folder within its agent's rounds. A failure
 * keeps the last result, and doesn't fail the round. Under a runtime that names neither set nor
 * cluster, a unit doesn't register, and may write.
 */
public final class OwnershipRounds {
  private static final Logger LOG = LoggerFactory.getLogger(OwnershipRounds.class);

  private final Predicate<Instance> isUsedVolume;
  private Optional<FolderOwnership> current = Optional.empty();
  private Instant lastListing = Instant.EPOCH;
  private volatile Optional<String> conflict = Optional.empty();
  private volatile boolean mayWrite = true;

  /**
   * Creates the rounds of one agent.
   *
   * @param isUsedVolume whether an earlier round has stored the set's role on the volume. The first
   *     round must {@link #begin} before it stores one
   */
  public OwnershipRounds(Predicate<Instance> isUsedVolume) {
    this.isUsedVolume = isUsedVolume;
  }

  /** Leaves the registration to the backups of a unit that doesn't archive its logs. */
  public static void leaveToBackups(Instance instance) {
    RegistrationFile.delete(instance);
  }

  /** Begins each round. It sends no request. */
  public void begin(ArchivingUnit unit) {
    Optional<String> site =
        RegistrationReader.siteOf(unit.instance()).filter(_ -> unit.archive().isEnabled());
    if (site.isEmpty() || current.filter(one -> one.isFor(unit, site.get())).isEmpty()) {
      current = site.map(name -> new FolderOwnership(unit, name, isUsedVolume));
      lastListing = Instant.EPOCH;
      report(unit);
    }
  }

  public boolean mayWrite() {
    return mayWrite;
  }

  public boolean isCopy() {
    return current.filter(FolderOwnership::isCopy).isPresent();
  }

  public Optional<String> conflict() {
    return conflict;
  }

  /** Runs with the registrations of a listing that the round has needed anyway. */
  public void run(
      ArchivingUnit unit, Optional<SourceEpoch> epoch, Instant listedAt, List<Place> listed) {
    attempt(
        unit,
        ownership -> {
          if (!listedAt.equals(lastListing)) {
            try {
              ownership.observe(unit, listed);
            } catch (PluginException outdatedListing) {
              ownership.list(unit);
            }
            lastListing = listedAt;
          }
          ownership.update(unit, epoch);
        });
  }

  /** Runs with a listing of its own, which only an owner limits to an interval. */
  public void runEvery(Duration interval, ArchivingUnit unit, Optional<SourceEpoch> epoch) {
    if (!mayWrite || unit.hasElapsed(interval, lastListing)) {
      attempt(
          unit,
          ownership -> {
            ownership.list(unit);
            ownership.update(unit, epoch);
            lastListing = unit.now();
          });
    }
  }

  public void takeOver(ArchivingUnit unit, long epoch) {
    begin(unit);
    current.ifPresentOrElse(
        ownership -> ownership.takeOver(unit, epoch),
        () -> ScheduledRegistration.requestTakeover(unit.instance(), unit.now()));
    report(unit);
  }

  private void attempt(ArchivingUnit unit, Consumer<FolderOwnership> work) {
    try {
      current.ifPresent(work);
    } catch (PluginException e) {
      LOG.warn("The set's registration in its backup folder is not current: {}", e.getMessage());
    }
    report(unit);
  }

  private void report(ArchivingUnit unit) {
    mayWrite = current.map(FolderOwnership::mayWrite).orElse(true);
    conflict = current.flatMap(ownership -> ownership.conflict(unit));
  }
}
