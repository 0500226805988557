package io.upm.operations.identity;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.upm.api.Backup;
import io.upm.api.BackupStatus;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.operations.SizeText;
import io.upm.operations.ViewException;
import io.upm.operations.catalog.CatalogCodec;
import io.upm.operations.catalog.DataOrigin;
import io.upm.operations.catalog.DataOrigin.RestoredFrom;
import io.upm.operations.catalog.RecoveryWindow;
import io.upm.operations.catalog.StoredBackup;
import io.upm.operations.catalog.StoredSet;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The databases that have had one set's name, oldest first. Has no side effects.
 *
 * <p>A database ends where a later backup doesn't continue its data: the set was recreated on new
 * volumes, or its archive began again for another reason than an upgrade. Retained volumes,
 * replaced volumes and a switchover between clusters all continue it.
 */
public record Namesakes(StoredSet set, List<Namesake> databases) {
  /**
   * One of the databases.
   *
   * @param bases oldest first; empty for a running set that has no backup yet
   */
  public record Namesake(
      List<StoredBackup> bases,
      Optional<Instant> created,
      Start start,
      Optional<RestoredFrom> restoredFrom) {
    /** Returns the earliest time at which it is known to have existed. */
    public Instant since() {
      return created.orElseGet(() -> bases.getFirst().time());
    }

    /** Returns how a message names its last backup to users of the tool. */
    private String asOptions() {
      return "--backup %s --until latest".formatted(bases.getLast().id());
    }

    private String asBackup() {
      return bases.getLast().id();
    }

    private String describe(Function<Namesake, String> naming) {
      String origin = start.words + created.map(" at %s"::formatted).orElse("");
      if (bases.isEmpty()) {
        return "The running one, %s, has no backup yet.".formatted(origin);
      }
      StoredBackup last = bases.getLast();
      return "%s%s, last backup at %s (%s, %s): %s"
          .formatted(
              origin.substring(0, 1).toUpperCase(Locale.ROOT),
              origin.substring(1),
              last.time().truncatedTo(ChronoUnit.SECONDS),
              last.action(),
              SizeText.format(last.bytes()),
              naming.apply(this));
    }
  }

  /** How a database began. */
  public enum Start {
    EMPTY("created"),
    /** With data that somebody has chosen. */
    RESTORED("restored"),
    RESTORED_IN_PLACE("restored in place"),
    /** With the restore that an earlier one began with, as when its manifest is applied again. */
    RESTORED_AGAIN("restored again from the same backup");

    private final String words;

    Start(String words) {
      this.words = words;
    }
  }

  /**
   * A database that has backups, for programs.
   *
   * @param created absent if its backups don't record that
   * @param backup the id of its last backup
   * @param newest the time of that backup
   * @param bytes the size of that backup before compression
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Summary(
      @Nullable Instant created,
      String backup,
      Instant newest,
      long bytes,
      @Nullable RecoveryWindow recoveryWindow) {}

  /** Groups the backups. */
  public static Namesakes of(StoredSet set) {
    var groups = new ArrayList<List<StoredBackup>>();
    for (StoredBackup backup : set.bases()) {
      if (groups.isEmpty() || !continues(set, groups.getLast().getLast(), backup)) {
        groups.add(new ArrayList<>());
      }
      groups.getLast().add(backup);
    }
    var databases = new ArrayList<Namesake>();
    for (List<StoredBackup> group : groups) {
      databases.add(
          following(databases, List.copyOf(group), CatalogCodec.originOf(group.getFirst())));
    }
    return new Namesakes(set, List.copyOf(databases));
  }

  private static Namesake following(
      List<Namesake> earlier, List<StoredBackup> bases, DataOrigin origin) {
    Optional<StoredBackup> previous =
        earlier.isEmpty() ? Optional.empty() : Optional.of(earlier.getLast().bases().getLast());
    // Only a restore in place begins another archive on the same volumes.
    if (previous.filter(origin::hasVolumesOf).isPresent()) {
      return new Namesake(
          bases,
          /* created= */ Optional.empty(),
          Start.RESTORED_IN_PLACE,
          /* restoredFrom= */ Optional.empty());
    }
    // A set that has lost all of its volumes is older than its database.
    Optional<Instant> created =
        previous.filter(last -> !origin.isSetNewerThan(last)).isPresent()
            ? origin.volumesCreated()
            : origin.setCreated();
    Start start = origin.restored() ? Start.RESTORED : Start.EMPTY;
    if (origin.restoredFrom().flatMap(from -> lastBackupAfter(earlier, from)).isPresent()) {
      start = Start.RESTORED_AGAIN;
    }
    return new Namesake(bases, created, start, origin.restoredFrom());
  }

  private static Optional<StoredBackup> lastBackupAfter(
      List<Namesake> databases, RestoredFrom from) {
    return databases.stream()
        .flatMap(one -> one.bases().stream())
        .filter(base -> CatalogCodec.originOf(base).restoredFrom().equals(Optional.of(from)))
        .reduce((_, later) -> later);
  }

  private static boolean continues(StoredSet set, StoredBackup earlier, StoredBackup later) {
    if (set.history().isPresent() && !earlier.folder().equals(later.folder())) {
      return true;
    }
    DataOrigin origin = CatalogCodec.originOf(later);
    boolean isRecreated = origin.isSetNewerThan(earlier) && !origin.hasVolumesOf(earlier);
    if (earlier.generation().isEmpty() || later.generation().isEmpty()) {
      return !isRecreated;
    }
    return earlier.generation().equals(later.generation())
        || (!isRecreated && !majorVersion(earlier).equals(majorVersion(later)));
  }

  private static String majorVersion(StoredBackup backup) {
    return backup.version().replaceFirst("\\D.*", "");
  }

  /** Adds the set that has the name now, if it is another database than that of the last backup. */
  public static Namesakes of(StoredSet set, Optional<DataOrigin> running) {
    Namesakes stored = of(set);
    return running.map(stored::withRunning).orElse(stored);
  }

  /** Groups a running set and the Backups that have its name. */
  public static Namesakes of(UnitSet set, List<Unit> units, List<Backup> backups) {
    return of(
        CatalogCodec.fromObjects(
            set.getMetadata().getNamespace(), set.getMetadata().getName(), backups, units),
        Optional.of(DataOrigin.of(set, units)));
  }

  private Namesakes withRunning(DataOrigin running) {
    if (databases.isEmpty()
        || running.volumesCreated().isEmpty()
        || !running.isSetNewerThan(set.bases().getLast())
        || running.hasVolumesOf(set.bases().getLast())) {
      return this;
    }
    var all = new ArrayList<>(databases);
    all.add(following(databases, /* bases= */ List.of(), running));
    return new Namesakes(set, List.copyOf(all));
  }

  /**
   * Whether the name alone could mean several databases. A set that a tool has recreated after an
   * accident is empty or outdated, and has the newest backup.
   */
  public boolean isAmbiguous() {
    return databases.size() > 1
        && (databases.getLast().start() == Start.EMPTY
            || databases.getLast().start() == Start.RESTORED_AGAIN);
  }

  /** Returns the last backup of the last database that began with a restore. */
  public Optional<StoredBackup> lastBackupAfter(RestoredFrom from) {
    return lastBackupAfter(databases, from);
  }

  /** Returns the database that had the name at a time, if several have had it. */
  public Optional<Namesake> at(Instant time) {
    return databases.size() < 2
        ? Optional.empty()
        : Optional.of(
            databases.reversed().stream()
                .filter(one -> !one.since().isAfter(time))
                .findFirst()
                .orElse(databases.getFirst()));
  }

  /** Returns the database that a finished Backup belongs to, if several have had the name. */
  public Optional<Namesake> ownerOf(Backup backup) {
    return CatalogCodec.fromObject(backup)
        .map(StoredBackup::time)
        .or(() ->
            Optional.ofNullable(backup.getStatus())
                .map(BackupStatus::completionTime)
                .map(Instant::parse))
        .flatMap(this::at);
  }

  /** Whether a backup belongs to another database than the one that had the name last. */
  public boolean isOfEarlierDatabase(StoredBackup backup) {
    return at(backup.time()).filter(this::isEarlier).isPresent();
  }

  /** Whether a Backup belongs to another database than the one that had the name last. */
  public boolean isOfEarlierDatabase(Backup backup) {
    return ownerOf(backup).filter(this::isEarlier).isPresent();
  }

  private boolean isEarlier(Namesake database) {
    return database.since().isBefore(databases.getLast().since());
  }

  /** Leaves the earlier databases out, unless the last one was restored, and so continues one. */
  public List<Backup> withoutEarlier(List<Backup> backups) {
    return isAmbiguous()
        ? backups.stream().filter(one -> !isOfEarlierDatabase(one)).toList()
        : backups;
  }

  /**
   * Refuses a backup for a recovery into the running set, unless it is that set's own, or of a
   * database that the set was restored from.
   *
   * @param target the time to recover
   * @throws ViewException with the candidates
   */
  public void requireOwn(StoredBackup chosen, Instant target) {
    requireUnambiguous(chosen, Optional.of(target));
    if (at(chosen.time()).filter(owner -> !descendsFrom(databases.size() - 1, owner)).isPresent()) {
      String cause =
          "At %s the name belonged to an earlier database, whose data are not recovered into this one. "
              .formatted(target);
      throw new ViewException(
          ViewException.Kind.REFUSED,
          "%s%s\nTo restore it into a new set, run: upm restore %s-then --from %s --until %s -n %s"
              .formatted(
                  cause,
                  String.join("\n", describe()),
                  set.name(),
                  set.path(),
                  target,
                  set.namespace()),
          "%s%s\nRestore it into a new database instead."
              .formatted(cause, describeWithoutOptions()));
    }
  }

  private boolean descendsFrom(int index, Namesake ancestor) {
    Namesake database = databases.get(index);
    if (database.equals(ancestor)) {
      return true;
    }
    if (database.start() == Start.RESTORED_IN_PLACE) {
      return descendsFrom(index - 1, ancestor);
    }
    return database.restoredFrom().stream()
        .flatMapToInt(from ->
            IntStream.range(0, index)
                .filter(at -> databases.get(at).bases().stream().anyMatch(from::names)))
        .anyMatch(parent -> descendsFrom(parent, ancestor));
  }

  /** Whether another database had replaced a backup's own by a time. */
  public boolean hadEnded(StoredBackup backup, Instant time) {
    return databases.stream()
        .skip(1)
        .flatMap(one -> one.created().stream())
        .anyMatch(created -> created.isAfter(backup.time()) && created.isBefore(time));
  }

  /**
   * Refuses a backup that was chosen for the user, if another database could be meant.
   *
   * @param target the time to restore; empty for the latest state
   * @throws ViewException with the candidates
   */
  public void requireUnambiguous(StoredBackup chosen, Optional<Instant> target) {
    boolean hadEnded = target.filter(time -> hadEnded(chosen, time)).isPresent();
    if (hadEnded || (target.isEmpty() && isAmbiguous())) {
      String cause =
          hadEnded
              ? "Backup %s is not of the database that had the name at %s. "
                  .formatted(chosen.id(), target.orElseThrow())
              : "";
      String advice = "\nChoose one of them by its backup, or by a time at which it existed.";
      throw new ViewException(
          ViewException.Kind.REFUSED,
          cause + String.join("\n", describe()) + advice,
          cause + describeWithoutOptions() + advice);
    }
  }

  /** Returns the lines of {@link #describe()} for a reader who may not be using the tool. */
  public String describeWithoutOptions() {
    return String.join("\n", describe(Namesake::asBackup, _ -> Optional.empty()));
  }

  /** Returns a heading and a line for each database; empty if there is only one. */
  public List<String> describe() {
    return describe(Namesake::asOptions, _ -> Optional.empty());
  }

  private List<String> describe(
      Function<Namesake, String> naming, Function<Namesake, Optional<String>> detail) {
    if (databases.size() < 2) {
      return List.of();
    }
    var lines = new ArrayList<String>();
    lines.add("%d databases have had the name %s:".formatted(databases.size(), set.path()));
    for (Namesake database : databases) {
      lines.add("  " + database.describe(naming));
      detail.apply(database).ifPresent(text -> lines.add("    " + text));
    }
    return lines;
  }

  /** Adds each database's recovery window to {@link #describe()}. */
  public List<String> describeWithWindows() {
    return describe(Namesake::asOptions, one -> windowOf(one).map(RecoveryWindow::describe));
  }

  /** Returns the databases that have backups; empty if there is only one. */
  public List<Summary> summaries() {
    return databases.stream()
        .filter(one -> databases.size() > 1 && !one.bases().isEmpty())
        .map(one -> {
          StoredBackup last = one.bases().getLast();
          return new Summary(
              one.created().orElse(null),
              last.id(),
              last.time(),
              last.bytes(),
              windowOf(one).orElse(null));
        })
        .toList();
  }

  /** Returns the recovery window of a backup's database. */
  public Optional<RecoveryWindow> windowOf(StoredBackup backup) {
    return at(backup.time()).map(this::windowOf).orElseGet(() -> RecoveryWindow.of(set));
  }

  private Optional<RecoveryWindow> windowOf(Namesake database) {
    if (database.bases().isEmpty()) {
      return Optional.empty();
    }
    Optional<Instant> replaced =
        databases.stream().skip(databases.indexOf(database) + 1L).findFirst().map(Namesake::since);
    return RecoveryWindow.of(set)
        .filter(window -> !window.from().isAfter(database.bases().getLast().time()))
        .map(window -> window.startingAt(database.bases().getFirst().time()))
        .map(window -> replaced.map(window::endingBefore).orElse(window));
  }
}
