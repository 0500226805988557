package io.upm.view.backup;

import io.upm.view.SizeText;
import io.upm.view.ViewException;
import io.upm.view.catalog.CatalogCodec;
import io.upm.view.catalog.DataOrigin;
import io.upm.view.catalog.StoredBackup;
import io.upm.view.catalog.StoredSet;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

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
   * @param restored whether it began with existing data, which somebody has chosen
   */
  public record Namesake(List<StoredBackup> bases, Optional<Instant> created, boolean restored) {
    /** Returns the earliest time at which it is known to have existed. */
    public Instant since() {
      return created.orElseGet(() -> bases.getFirst().time());
    }

    private String describe() {
      String origin =
          (restored ? "restored" : "created") + created.map(" at %s"::formatted).orElse("");
      if (bases.isEmpty()) {
        return "The running one, %s, has no backup yet.".formatted(origin);
      }
      StoredBackup last = bases.getLast();
      return "%s%s, last backup at %s (%s, %s): --backup %s --until latest"
          .formatted(
              origin.substring(0, 1).toUpperCase(Locale.ROOT),
              origin.substring(1),
              last.time().truncatedTo(ChronoUnit.SECONDS),
              last.action(),
              SizeText.format(last.bytes()),
              last.id());
    }
  }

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
      DataOrigin origin = CatalogCodec.originOf(group.getFirst());
      // Only a restore in place begins another archive on the same volumes.
      boolean isRestoredInPlace =
          !databases.isEmpty() && origin.hasVolumesOf(databases.getLast().bases().getLast());
      databases.add(
          new Namesake(
              List.copyOf(group),
              origin.setCreated().filter(_ -> !isRestoredInPlace),
              isRestoredInPlace || origin.restored()));
    }
    return new Namesakes(set, List.copyOf(databases));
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

  private Namesakes withRunning(DataOrigin running) {
    if (databases.isEmpty()
        || running.volumesCreated().isEmpty()
        || !running.isSetNewerThan(set.bases().getLast())
        || running.hasVolumesOf(set.bases().getLast())) {
      return this;
    }
    var all = new ArrayList<>(databases);
    all.add(new Namesake(List.of(), running.setCreated(), running.restored()));
    return new Namesakes(set, List.copyOf(all));
  }

  /**
   * Whether the name alone could mean several databases. A set that a tool has recreated after an
   * accident is empty, and has the newest backup.
   */
  public boolean isAmbiguous() {
    return databases.size() > 1 && !databases.getLast().restored();
  }

  /** Whether a backup belongs to another database than the one that had the name last. */
  public boolean isOfEarlierDatabase(StoredBackup backup) {
    return databases.size() > 1
        && databases.subList(0, databases.size() - 1).stream()
            .anyMatch(one -> one.bases().contains(backup));
  }

  /**
   * Refuses a backup that was chosen for the user, if another database could be meant.
   *
   * @param target the time to restore; empty for the latest state
   * @throws ViewException with the candidates
   */
  public void requireUnambiguous(StoredBackup chosen, Optional<Instant> target) {
    boolean hadEnded =
        target.isPresent()
            && databases.stream()
                .flatMap(one -> one.created().stream())
                .anyMatch(
                    created -> created.isAfter(chosen.time()) && created.isBefore(target.get()));
    if (hadEnded || (target.isEmpty() && isAmbiguous())) {
      throw new ViewException(
          ViewException.Kind.REFUSED,
          describe().stream()
              .collect(
                  Collectors.joining(
                      "\n",
                      hadEnded
                          ? "The database that had the name at %s has no backup from before that time. "
                              .formatted(target.get())
                          : "",
                      "\nChoose one of them by its backup, or by a time at which it existed.")));
    }
  }

  /** Returns a heading and a line for each database; empty if there is only one. */
  public List<String> describe() {
    if (databases.size() < 2) {
      return List.of();
    }
    var lines = new ArrayList<String>();
    lines.add("%d databases have had the name %s:".formatted(databases.size(), set.path()));
    databases.forEach(one -> lines.add("  " + one.describe()));
    return lines;
  }
}
