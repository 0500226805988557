package io.upm.plugin.kit.standby;

import io.upm.spi.PluginException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link FolderOwnership} of a unit's current folder within its {@link StandbyRounds}. A
 * failure keeps the last result, and doesn't fail the round. Under a runtime that names neither set
 * nor cluster, a unit doesn't register, and may write.
 */
final class OwnershipRounds {
  private static final Logger LOG = LoggerFactory.getLogger(OwnershipRounds.class);

  private Optional<FolderOwnership> current = Optional.empty();
  private Instant lastListing = Instant.EPOCH;
  private volatile Optional<String> conflict = Optional.empty();
  private volatile boolean mayWrite = true;

  /** Begins each round. It sends no request. */
  void begin(StandbyUnit unit) {
    Optional<String> site =
        RegistrationReader.siteOf(unit.instance())
            .filter(_ -> unit.engine().archive(unit.instance()).isEnabled());
    if (site.isEmpty() || current.filter(one -> one.isFor(unit, site.get())).isEmpty()) {
      current = site.map(name -> new FolderOwnership(unit, name));
      lastListing = Instant.EPOCH;
      report(unit);
    }
  }

  boolean mayWrite() {
    return mayWrite;
  }

  boolean isCopy() {
    return current.filter(FolderOwnership::isCopy).isPresent();
  }

  Optional<String> conflict() {
    return conflict;
  }

  void run(StandbyUnit unit, StandbyState state, OwnFolderWatch.View folder) {
    attempt(
        unit,
        ownership -> {
          if (!folder.time().equals(lastListing)) {
            try {
              ownership.observe(unit, folder.registrations());
            } catch (PluginException outdatedListing) {
              ownership.list(unit);
            }
            lastListing = folder.time();
          }
          ownership.update(unit, state);
        });
  }

  /** Runs with a listing of its own, which only an owner limits to an interval. */
  void runEvery(Duration interval, StandbyUnit unit, StandbyState state) {
    if (!mayWrite || unit.hasElapsed(interval, lastListing)) {
      attempt(
          unit,
          ownership -> {
            ownership.list(unit);
            ownership.update(unit, state);
            lastListing = unit.now();
          });
    }
  }

  void takeOver(StandbyUnit unit, long epoch) {
    begin(unit);
    current.ifPresentOrElse(
        ownership -> ownership.takeOver(unit, epoch),
        () -> ScheduledRegistration.requestTakeover(unit.instance(), unit.now()));
    report(unit);
  }

  private void attempt(StandbyUnit unit, Consumer<FolderOwnership> work) {
    try {
      current.ifPresent(work);
    } catch (PluginException e) {
      LOG.warn("The set's registration in its backup folder is not current: {}", e.getMessage());
    }
    report(unit);
  }

  private void report(StandbyUnit unit) {
    mayWrite = current.map(FolderOwnership::mayWrite).orElse(true);
    conflict = current.flatMap(ownership -> ownership.conflict(unit));
  }
}
